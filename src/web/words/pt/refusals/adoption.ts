// The refusals of src/adoption, in Portuguese.
export const adoption = {
  NotAProtocolAddress:
    'Este não é o endereço de um protocolo. Abra o protocolo no site da outra comunidade e copie o endereço dessa página.',
  NotAProtocolFile:
    'Este não é um ficheiro de protocolo, ou está incompleto. Descarregue-o de novo da página do protocolo e escolha-o sem o alterar.',
  ProtocolNotUnderstood:
    'Este protocolo vem de uma versão mais recente do Biolithic, ou o ficheiro foi editado. Peça a quem gere este serviço que o atualize, ou escreva o protocolo como uma nova proposta.',
  MatchMissing: 'Há materiais ou entidades por associar. Associe cada um, ou escolha deixá-lo de fora.',
  PartyMatchedTwice:
    'Uma das nossas entidades ocupa o lugar de duas da outra comunidade. Escolha outra entidade para uma delas, ou deixe-a de fora.',
  NothingLeftToAdopt:
    'Com estas escolhas, nenhuma cláusula se aplicaria a nada. Associe aos nossos os materiais e as entidades de pelo menos uma cláusula.',
};
