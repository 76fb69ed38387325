// The refusals of src/cases, in Portuguese.
export const cases = {
  NoSuchSubject:
    'A entrega, o lote ou a recusa não foi encontrada. Indique um lote, um lote e uma das suas entregas, ou uma recusa.',
  MayNotOpenCase:
    'Só pode abrir um caso quem entregou, recebeu, possui ou guarda o material, ou a parte recusada. Os fiéis de armazém e os administradores podem abri-lo pela comunidade. Fale com um deles.',
  CaseOpenAlready: 'Já há um caso aberto sobre isto. Junte-lhe a sua declaração.',
  CaseRuledAlready: 'Já há uma decisão sobre isto, e é definitiva. Qualquer membro pode propor outra solução.',
  NoSuchCase: 'Este caso não foi encontrado. Verifique a ligação ou procure-o na lista de casos.',
  CaseClosed: 'Este caso está encerrado ou o prazo terminou. A página do caso mostra o resultado.',
  NotInTheCase:
    'Só as partes e quem interveio no assunto podem prestar declarações. Conte a uma dessas pessoas o que sabe.',
  JudgeTakesNoSide: 'Cabe-lhe decidir este caso, por isso não pode prestar declarações. Dê antes o seu parecer.',
  TooManyStatements: 'Já prestou 20 declarações neste caso. Aguarde a decisão.',
  MayNotFileCaseEvidence:
    'Só os membros e os representantes podem apresentar provas num caso. Peça um convite a um administrador.',
  EvidenceOfAnother:
    'Outra pessoa já registou este ficheiro. Retire-o e mencione-o na sua declaração. Todos os membros o podem ver.',
  NotAJudgeOfTheCase:
    'Só quem foi sorteado para este caso e continua em funções pode dar parecer. Deixe a decisão a essas pessoas.',
  OtherSideNotHeard:
    'A outra parte ainda tem tempo para responder. Dê o seu parecer depois da resposta, ou quando tiver passado metade do prazo.',
  NotYourCase: 'Só quem abriu o caso o pode retirar. Fale com essa pessoa.',
  CaseStepNotDue: 'Este passo não está pendente. O serviço trata dele automaticamente, não precisa de fazer nada.',
};
