// Sessions: their list, agendas and minutes, and how they are called.
import type { Words } from '../en/index.ts';
import { NO_TIME } from './general.ts';
import { count, masculine } from './grammar.ts';

export const sessions: Words['sessions'] = {
  acts: {
    PollsClosed: 'Encerrou uma votação mais cedo',
    MarkedPresent: 'Marcou a presença de alguém',
    MarkedAbsent: 'Corrigiu as presenças',
  },
  title: 'Sessões',
  back: 'Todas as sessões',
  headline: {
    running: ['Há uma sessão', 'a decorrer.'],
    next: (when) => ['A próxima sessão é', `${when}.`],
    none: ['Não há sessões', 'convocadas.'],
  },
  ahead: 'Próximas',
  over: 'Anteriores',
  older: 'Mais antigas',
  callers: (names) =>
    `As sessões são convocadas ${names === '' ? 'pelos administradores' : `por ${names}`}. Todos podem ler aqui a ordem de trabalhos.`,
  nextOne: (title, when, isOpen) => (isOpen ? `A decorrer: ${title}` : `Próxima sessão: ${title}, ${when}`),
  call: 'Convocar uma sessão',
  kind: { ordinary: 'Sessão', emergency: 'Sessão de emergência' },
  calledBy: (name, day) => `Convocada por ${name}, ${day}`,
  state: {
    waits: 'Está na hora. Falta um administrador abrir a sessão.',
    open: (since) => `A decorrer. Início: ${since}`,
    closed: (when) => `Terminou ${when}`,
    'called-off': 'Cancelada',
    'never-opened': 'Foi convocada, mas não chegou a abrir',
  },
  there: (n, shown) =>
    n === 0 ? 'Ainda ninguém marcou presença.' : `${shown} ${count(n, 'pessoa marcou', 'pessoas marcaram')} presença.`,
  wereThere: (n, shown) =>
    n === 0
      ? 'Ninguém marcou presença.'
      : count(n, 'Esteve presente 1 pessoa.', `Estiveram presentes ${shown} pessoas.`),

  calendar: 'Adicionar ao calendário',
  agenda: 'Ordem de trabalhos',
  seeAgenda: 'Voltar à sessão',
  empty: 'A ordem de trabalhos ainda não tem pontos.',
  unseen: 'Uma proposta que ainda não é pública',
  changed: 'O texto mudou desde a convocatória, por isso não pode ser decidido nesta sessão.',
  print: 'Imprimir',
  source: (address, entry) => `${address}, situação na entrada ${entry} do registo`,

  checkIn: {
    title: 'Está presente?',
    hint: 'Marque presença para constar da ata.',
    emergency: 'Marque presença: só os presentes votam.',
    act: 'Estou presente',
  },
  checkedIn: 'A sua presença está registada.',
  checkOut: 'Vou sair',
  open: { act: 'Abrir a sessão', hint: 'Depois de abrir a sessão, pode anotar as conclusões de cada ponto.' },
  close: {
    act: 'Encerrar a sessão',
    undecided: (title) => `A proposta «${title}» ainda não foi decidida. Se encerrar agora a sessão, fica por decidir.`,
    unnoted: (item) => `Nada foi anotado sobre «${item}».`,
    nobody: 'Não há presenças registadas.',
    form: {
      title: 'Encerrar a sessão?',
      fields: {},
      consequence: 'Ao encerrar a sessão, a ata fica concluída e nada mais pode ser acrescentado.',
      submit: 'Sim, encerrar a sessão',
    },
  },
  note: {
    decidesNothing: 'Isto fica na ata. Não decide a proposta.',
    write: 'Anotar as conclusões',
    change: 'Alterar',
    label: 'O que se concluiu?',
    save: 'Guardar',
  },
  vote: 'Pôr à votação',
  voteHint: 'Só vota quem tiver marcado presença até lá.',
  tooFew: (needed) => `Ainda há poucas presenças. A votação só abre com pelo menos ${needed}.`,
  unratified: 'Uma decisão de emergência é temporária, se não for ratificada em votação ordinária.',
  ratify: 'Propor a ratificação',
  rejected: 'Não foi aprovada nesta sessão. Ainda pode ir a votação ordinária.',
  callOff: { act: 'Cancelar a sessão', reason: 'Porquê?', hint: 'Quem recebeu a convocatória é avisado.' },
  revise: 'Alterar a ordem de trabalhos',

  calling: {
    headline: { ordinary: ['Convocar', 'uma sessão'], emergency: ['Convocar', 'uma sessão de emergência'] },
    toEmergency: 'Não pode esperar? Convoque uma sessão de emergência',
    toOrdinary: 'Convocar antes uma sessão ordinária',
    notYours: {
      ordinary: 'As sessões são convocadas pelos administradores.',
      emergency: (roles) =>
        `${roles === '' ? 'As regras da comunidade não preveem' : `Só um ${roles} pode convocar`} sessões de emergência.`,
    },
    title: 'Qual é o título?',
    when: 'Quando começa?',
    whenHint: (place) => `Fuso horário: ${place}.`,
    soonest: (place, notice) =>
      `Fuso horário: ${place}. Se deixar em branco, começa logo que possível: ${notice} após a convocatória.`,
    place: 'Onde?',
    placeHint: 'Uma sala ou um endereço na Internet.',
    reasons: 'Qual é o motivo da urgência?',
    proposals: 'Que propostas constam da ordem de trabalhos?',
    proposalsHint: 'Cada uma aparece com a sua ligação e o ponto da situação.',
    handsHint: 'Se faltarem mais de três dias para a sessão, pode depois marcar uma votação por braço no ar.',
    propose: 'Fazer uma proposta',
    admit: 'Ver o que aguarda admissão',
    urgent: 'O que há a decidir?',
    urgentHint: 'Numa emergência, só se decidem barreiras, mobilizações e protocolos com prazo.',
    noneUrgent:
      'Não há propostas que uma sessão de emergência possa decidir: barreiras, mobilizações ou protocolos com prazo. ' +
      'A proposta tem de ser apresentada e admitida primeiro.',
    items: 'Que outros assuntos há a tratar?',
    itemsHint: 'Um ponto por linha.',
    rules: 'O que dizem as regras',
    ordinary:
      'Pode marcá-la para já ou para qualquer data no prazo de um ano. Os membros são logo avisados por e-mail. ' +
      'Pode alterar a ordem de trabalhos até ao encerramento.',
    emergency: {
      notice: (time) =>
        time === NO_TIME
          ? 'A sessão pode começar de imediato.'
          : `A sessão tem de ser convocada com ${time} de antecedência.`,
      voters: (share, time) =>
        `Só votam os presentes, que têm de ser pelo menos ${share} dos membros. Cada votação dura ${time}.`,
      effect: (time) =>
        `O que for aprovado entra logo em vigor e caduca ao fim de ${time}, se não for ratificado em votação ordinária.`,
      fixed: 'A ordem de trabalhos não pode ser alterada depois da convocatória.',
      every: (time) => `Só pode haver uma sessão de emergência num período de ${time}.`,
    },
    until: (when) => `A próxima só pode começar a partir de ${when}.`,
    another: 'Já há uma sessão de emergência convocada ou a decorrer. Pode convocar outra quando essa terminar.',
    act: { ordinary: 'Convocar a sessão', emergency: 'Convocar a sessão de emergência' },
    revising: ['Alterar', 'a ordem de trabalhos'],
    fixed: 'Só os administradores podem alterar a ordem de trabalhos, e só até a sessão encerrar.',
    save: 'Guardar a ordem de trabalhos',
  },

  minutes: {
    title: 'Ata',
    read: 'Ler a ata',
    of: 'Ata:',
    soFar: 'A sessão ainda está a decorrer. Esta ata é provisória.',
    none: 'Não há ata: a sessão não foi aberta.',
    lasted: (from, to) => `${from} – ${to}`,
    since: (from) => `desde as ${from}`,
    openedBy: (name) => `Aberta por ${name}`,
    closedBy: (name) => `encerrada por ${name}`,
    present: 'Presenças',
    nobody: 'Ninguém marcou presença.',
    counted: (n) => count(n, 'Esteve presente um membro.', `Estiveram presentes ${masculine(n)} membros.`),
    nothing: 'A ordem de trabalhos não tinha pontos.',
    besides: 'Outras decisões neste período',
    entry: (n) => `Entrada ${n}`,
    chair: 'Presidente da mesa',
    writer: 'Ata lavrada por',
  },
  attendance: {
    title: 'Marcar as presenças',
    why: 'Nem todos têm de marcar presença no telemóvel.',
    legend: 'Quem está presente?',
    hint: 'Quem assinalar consta da ata. Se alguém sair mais cedo, mantenha a marca.',
    save: 'Guardar a lista',
    notYours: 'Os administradores podem marcar as presenças numa sessão ordinária, do início ao encerramento.',
  },
  hands: {
    offer: 'Decidir em sessão',
    canDecide: (session, when) =>
      `Em vez de uma votação online, pode ser decidida por braço no ar em «${session}», ${when}.`,
    needsSession: (when) =>
      `Em vez de uma votação online, pode ser decidida por braço no ar numa sessão que comece depois de ${when}.`,
    toAgenda: 'Pôr na ordem de trabalhos',
    notCalled:
      'Só para discussão, a menos que um administrador marque uma votação por braço no ar com três dias de antecedência.',
    tooLate: 'Só para discussão. Já é tarde para marcar uma votação por braço no ar nesta sessão.',
    title: 'Será decidida por braço no ar',
    noBallots: 'Não há votação online, por isso compareça se quiser votar.',
    quorum: (needed, roll) => `É preciso o voto a favor ou contra de pelo menos ${needed} dos ${roll} membros.`,
    tellers: (names) => `Escrutinadores: ${names}.`,
    noTellers: 'Falta nomear dois escrutinadores para contar os votos.',
    proposed: (steward, names) => `${steward} indicou ${names}. Falta o acordo de um segundo administrador.`,
    waitsFor: (names) => `Quem o pode fazer: ${names}.`,
    tooFew: 'Não há membros suficientes que o possam fazer. Será preciso votar online depois da sessão.',
    agree: 'Confirmar os escrutinadores',
    rename: 'Mudar os escrutinadores',
    notOpen: 'Podem registar a contagem quando a sessão abrir.',
    awaited: (names) => `Falta a contagem de ${names}.`,
    differ: 'Os números ou as listas de presentes não coincidem. É preciso contar de novo e registar a nova contagem.',
    countAgain: 'Registar nova contagem',
    nameTask: (title) => `«${title}» precisa de dois escrutinadores`,
    countTask: (title) => `Conte os votos sobre «${title}»`,
    call: {
      title: 'Decidir por braço no ar',
      fields: { session: { label: 'Em que sessão?' } },
      consequence:
        'O texto e o caderno eleitoral ficam fixados. Não haverá votação online. Se não houver contagem, a proposta volta à discussão.',
      submit: 'Marcar a votação',
    },
    name: {
      title: 'Nomear os escrutinadores',
      fields: {
        tellers: {
          label: 'Quem conta os votos?',
          hint: 'Escolha dois membros que vão estar presentes. Não pode nomear-se a si, nem um árbitro, o proponente ou quem a proposta visa.',
        },
      },
      consequence:
        'Um segundo administrador tem de concordar, salvo se todos os outros forem escrutinadores. Os escrutinadores também votam.',
      submit: 'Nomear estas duas pessoas',
    },
    count: {
      title: 'Registar a contagem',
      fields: {
        present: {
          label: 'Quem está na sala?',
          hint: 'Desmarque quem não estiver. Se faltar alguém na lista, peça a um administrador que lhe marque presença.',
        },
        yes: { label: 'Votos a favor' },
        no: { label: 'Votos contra' },
        abstain: { label: 'Abstenções', hint: 'Escreva 0 se não houver.' },
      },
      consequence:
        'Conte por si. Quando o outro escrutinador registar as mesmas pessoas e os mesmos números, o resultado é definitivo, salvo impugnação.',
      submit: 'Guardar a minha contagem',
    },
  },
  earlyClose: {
    missing: (n, shown) =>
      `${count(n, 'Falta votar 1 pessoa', `Faltam votar ${shown} pessoas`)}. Quando todos tiverem votado, um administrador pode encerrar a votação mais cedo.`,
    from: (when) =>
      `Já todos votaram. Se nenhum voto mudar, um administrador pode encerrar a votação a partir de ${when}.`,
    bySteward: 'Já todos votaram. Um administrador pode encerrar a votação agora.',
    complete: 'Já todos votaram',
    task: (title) => `Já todos votaram em «${title}»`,
    form: {
      title: 'Encerrar a votação',
      fields: {},
      consequence:
        'Não precisa de esperar pelo fim do prazo. Depois de encerrar a votação, ninguém pode alterar o seu voto.',
      submit: 'Encerrar a votação agora',
    },
  },
  marks: { called: 'Convocada', opened: 'Aberta', closed: 'Encerrada' },
};
