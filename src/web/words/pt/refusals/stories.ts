// The refusals of src/stories, in Portuguese.
export const stories = {
  NoSuchStory: 'Esta história não foi encontrada. Verifique a ligação ou procure na lista de histórias.',
  TotalsNotPublic:
    'Os estatutos não tornam públicos os totais nem as recusas. Qualquer membro pode propor uma alteração à regra.',
  NothingToQuote:
    'Não há nada para citar nesse momento. Uma votação tem de estar apurada, e um protocolo em vigor. Use «Citar isto» na respetiva página.',
  StoryFull: 'Uma história pode ter no máximo 40 citações e imagens. Remova uma ou comece outra história.',
  NoSuchStoryItem: 'Esta citação ou imagem já não está no rascunho. Não precisa de fazer nada.',
  StoryWithoutText: 'Esta história ainda não tem texto. Escreva-o primeiro.',
  ClaimWithoutQuote:
    'Esta história responde a uma afirmação, mas não cita nada do registo. Cite uma votação, um protocolo, um total ou uma recusa, ou remova a afirmação.',
  StoryAlreadyPublished: 'Esta história já foi publicada. Para a alterar, publique uma correção.',
  StoryNotPublished: 'Esta história ainda não foi publicada. Altere o rascunho e publique-o.',
  StoryUnchanged: 'Esta história não tem alterações por publicar. Edite-a primeiro.',
  StoryChangedMeanwhile: 'O rascunho mudou desde que o leu. Volte a lê-lo antes de o publicar.',
};
