// Cases about a handover, a lot or a refusal.
import type { Words } from '../en/index.ts';

const named = (names: string): string => (names === '' ? '' : `: ${names}`);

export const cases: Words['cases'] = {
  title: 'Casos',
  subjects: {
    handover: (what, to) => `Entrega de ${what} a ${to}`,
    lot: (number, stuff) => `Lote ${number} (${stuff})`,
    refusal: (what) => `Recusa de ${what}`,
  },
  see: { handover: 'Ver a entrega', lot: 'Ver o lote', refusal: 'Ver a recusa' },
  states: {
    open: 'À espera de decisão',
    upheld: 'Queixa aceite',
    rejected: 'Queixa rejeitada',
    withdrawn: 'Queixa retirada',
    lapsed: 'Encerrado sem decisão',
  },
  broughtBy: (party, day) => `Apresentado por ${party} a ${day}.`,
  seeCase: 'Ver o caso',
  openOnLot: 'Há um caso sobre este lote à espera de decisão.',
  dispute: {
    question: 'Há algo errado?',
    handover: 'Contestar esta entrega',
    latest: 'Contestar a última entrega',
    lot: 'Abrir um caso sobre este lote',
    refusal: 'Contestar esta recusa',
    whoCan:
      'As partes envolvidas podem abrir um caso. Os fiéis de armazém e os administradores podem abri-lo pela comunidade.',
  },
  invite: {
    absent: (party) => `${party} não tem conta aqui.`,
    gives: 'Com um convite, pode ver as suas entregas, abrir um caso, prestar declarações e pedir material.',
    shared:
      'Os compradores particulares não podem ser convidados aqui, porque cada um veria as compras dos outros. Um fiel de armazém ou um administrador pode abrir um caso e transmitir o que o comprador diz.',
    stewardsOnly: 'Um administrador pode criar um convite nesta página, para que esta parte seja ouvida.',
    act: (party) => `Convidar ${party}`,
  },
  opening: {
    title: 'Abrir um caso',
    complaint: 'O que está errado e o que pede?',
    judges: {
      arbiter: (n, day) =>
        `${n === 1 ? 'Será sorteado um árbitro' : `Serão sorteados ${n} árbitros`} para decidir até ${day}. Quem esteve envolvido não entra no sorteio.`,
      steward: (n, day) =>
        `Não há árbitros disponíveis, por isso ${n === 1 ? 'será sorteado um administrador' : `serão sorteados ${n} administradores`} para decidir até ${day}. Quem esteve envolvido não entra no sorteio.`,
    },
    anyway:
      'Pode abri-lo mesmo assim. As duas partes podem então prestar declarações, e pode levar o processo a um mediador.',
    consequence: 'A outra parte é chamada a responder. O caso fica registado, mas pode retirá-lo até haver decisão.',
    submit: 'Abrir o caso',
  },
  statement: {
    title: 'O que diz cada parte',
    speaksFor: (name, party) => `${name}, em nome de ${party}`,
    awaited: (party) => `${party} ainda não respondeu.`,
    none: (party) => `${party} não prestou declarações.`,
    erased: 'Este texto foi apagado.',
    yours: 'Apresente a sua versão',
    more: 'Completar a sua declaração',
    label: 'A sua declaração',
    hint: 'Todos os membros e a outra parte podem ler este texto.',
    file: 'Uma fotografia ou um documento, como um talão de pesagem (opcional)',
    submit: 'Enviar a declaração',
    whoCan:
      'Só as partes e quem interveio no assunto podem prestar declarações. Os fiéis de armazém e os administradores falam pela comunidade.',
  },
  bench: {
    title: 'Quem decide',
    drawing: 'O sorteio está a decorrer. Recarregue a página daqui a pouco.',
    drawn: {
      arbiter: (n, names) => `${n === 1 ? 'Foi sorteado um árbitro' : `Foram sorteados ${n} árbitros`}${named(names)}.`,
      steward: (n, names) =>
        `Não havia árbitros disponíveis, por isso ${n === 1 ? 'foi sorteado um administrador' : `foram sorteados ${n} administradores`}${named(names)}.`,
    },
    deadline: (deadline) => `Prazo: ${deadline}. Sem decisão até lá, o caso é encerrado e pode ser aberto de novo.`,
    waits: (parties, deadline) =>
      `Antes de decidir, é preciso aguardar a resposta de ${parties}. Sem ela, a decisão pode ser tomada depois deste prazo: ${deadline}.`,
    nobody: 'Ninguém pode decidir este caso: todos os árbitros e administradores estão envolvidos.',
    mediator: (deadline) =>
      `As duas partes podem prestar declarações e levar o processo a um mediador. O caso encerra: ${deadline}.`,
    elect: 'Propor primeiro um árbitro',
    askToElect: 'Também pode pedir à comunidade que eleja primeiro um árbitro.',
  },
  opinion: {
    title: 'Coube-lhe, por sorteio, decidir este caso',
    change: 'Alterar o seu parecer',
    unheard: (parties, deadline) =>
      `Ainda não há resposta de ${parties}. Pode esperar por ela. O seu prazo: ${deadline}.`,
    finding: 'A queixa tem fundamento?',
    findings: { upheld: 'Sim, aceitar', rejected: 'Não, rejeitar' },
    reasons: 'As suas razões',
    hint: 'Diga o que deve acontecer agora. Todos os membros e as duas partes podem ler este texto.',
    alone: 'Mais ninguém foi sorteado, por isso o seu parecer é a decisão. É definitiva.',
    together: 'A decisão é definitiva assim que a maioria estiver de acordo. Até lá, pode alterar o seu parecer.',
    submit: 'Dar o meu parecer',
    unnamed: (n) => `Pessoa sorteada ${n}`,
    gave: {
      upheld: (judge) => `${judge} aceita a queixa`,
      rejected: (judge) => `${judge} rejeita a queixa`,
    },
  },
  outcome: {
    title: 'O resultado',
    upheld: (day) => `A queixa foi aceite a ${day}.`,
    rejected: (day) => `A queixa foi rejeitada a ${day}. Nada muda.`,
    withdrawn: (day) => `A queixa foi retirada a ${day}.`,
    lapsed: (day) => `O caso foi encerrado a ${day} sem decisão. Qualquer das partes o pode abrir de novo.`,
  },
  remedy: {
    books:
      'Uma decisão não altera os registos por si só. Um fiel de armazém pode corrigir a quantidade, e qualquer membro pode propor outra solução.',
    rules:
      'Uma decisão não se sobrepõe a uma regra. Qualquer membro pode propor a alteração da regra ou outra solução.',
    correct: 'Corrigir a quantidade',
    made: 'Corrigido:',
    waiting: 'À espera de uma segunda pessoa:',
    rule: (title) => `Ir para «${title}»`,
    propose: 'Propor uma resolução',
  },
  withdraw: {
    title: 'Retirar o caso',
    fields: {},
    consequence: 'O caso é encerrado sem decisão. As declarações ficam registadas.',
    submit: 'Retirar o caso',
  },
  list: {
    material: 'Entregas, lotes e recusas',
    noCases: 'Não há casos.',
    votes: 'Votações impugnadas',
    noVotes: 'Nenhuma votação foi impugnada.',
    open: 'Abrir um caso',
    how: 'Vá à página da entrega, do lote, da recusa ou da votação que quer contestar.',
    handovers: 'As suas últimas entregas',
  },
  tasks: {
    drawn: (subject) => `Coube-lhe, por sorteio, decidir um caso: ${subject}.`,
    judge: 'Decidir o caso',
    opened: (party, subject) => `${party} abriu um caso: ${subject}.`,
    answer: 'Apresentar a sua versão',
    read: 'Ler o resultado',
    recorded: (subject) => `Registado em seu nome: ${subject}.`,
    check: 'Verificar a entrega',
  },
  acts: {
    CaseOpened: 'Abriu um caso',
    CaseStatementAdded: 'Prestou declarações num caso',
    CaseOpinionGiven: 'Deu parecer num caso',
    CaseWithdrawn: 'Retirou um caso',
  },
  recordSentences: {
    CaseOpened: '{party} abriu um [caso](/cases/{case}).',
    CaseStatementAdded: '{actor} prestou declarações num [caso](/cases/{case}).',
    'CaseStatementAdded party': '{party} prestou declarações num [caso](/cases/{case}).',
    CaseJudgesDrawn: 'Foi sorteado quem decide um [caso](/cases/{case}).',
    'CaseOpinionGiven finding=upheld': '{judge} deu razão à queixa num [caso](/cases/{case}).',
    'CaseOpinionGiven finding=rejected': '{judge} não deu razão à queixa num [caso](/cases/{case}).',
    'CaseRuled finding=upheld': 'A queixa num [caso](/cases/{case}) foi aceite por {for} contra {against}.',
    'CaseRuled finding=rejected': 'A queixa num [caso](/cases/{case}) foi rejeitada por {against} contra {for}.',
    CaseWithdrawn: '{by} retirou um [caso](/cases/{case}).',
    CaseLapsed: 'Um [caso](/cases/{case}) foi encerrado sem decisão.',
  },
};
