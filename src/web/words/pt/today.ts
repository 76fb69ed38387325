// The first page.
import { strong } from '../../kit/phrase.tsx';
import type { Words } from '../en/index.ts';
import { witnessesMissing } from './defence.ts';
import { count, feminine, first, masculine, within } from './grammar.ts';

const PROSPECTS = {
  passed: ['tem maioria', 'têm maioria'],
  NotApproved: ['não tem a maioria necessária', 'não têm a maioria necessária'],
  Tied: ['está empatada', 'estão empatadas'],
  NoQuorum: ['ainda não tem quórum', 'ainda não têm quórum'],
  unknown: ['só é contada no fim', 'só são contadas no fim'],
} as const;

const situation: Words['today']['situation'] = {
  forming: (members, accepted, founders) => [
    'A comunidade está a formar-se: ',
    members(`${masculine(accepted)} dos ${masculine(founders)} fundadores`, 'strong'),
    ` ${accepted < 2 ? 'aceitou' : 'aceitaram'} os estatutos.`,
  ],
  oneVote: (vote, title, prospect, closes) => {
    const ends = {
      passed: ' e, para já, a proposta seria aprovada.',
      NotApproved: ' e, para já, a proposta seria rejeitada.',
      Tied: ' e, para já, empatada.',
      NoQuorum: ', mas ainda sem quórum.',
      unknown: ` até ${closes}.`,
    }[prospect];
    return title === undefined
      ? [vote('Há uma votação aberta'), ends]
      : ['A votação de ', vote(`«${title}»`), ` está aberta${ends}`];
  },
  votes: (votes, all, prospects, list) => {
    const open = votes(`${first(feminine(all))} votações`, 'strong');
    const [only, ...others] = prospects;
    if (only && others.length === 0) return [open, ` estão abertas e ${PROSPECTS[only.prospect][1]}.`];
    const told = prospects.map(({ prospect, n }) => `${feminine(n)} ${PROSPECTS[prospect][n === 1 ? 0 : 1]}`);
    return [open, ` estão abertas: para já, ${list(told)}.`];
  },
  endsIfItFails: (it, title, left) => [
    'Sem aprovação, ',
    it(`«${title}» termina dentro de ${within(left)}`, 'strong'),
    '.',
  ],
  endsUnlessRatified: (it, title, left) => [
    it(`«${title}» termina dentro de ${within(left)}`, 'strong'),
    ', salvo ratificação por votação.',
  ],
  witnesses: (report, missing, facility) => [
    strong(first(witnessesMissing(missing))),
    ' para confirmar a ',
    report('sabotagem'),
    ` em ${facility}.`,
  ],
  reports: (reports, n) => [
    reports(`${first(feminine(n))} denúncias de sabotagem`, 'strong'),
    ' aguardam testemunhas.',
  ],
  refused: (refusals, n, times, since) => [
    `${since === 'emergency' ? 'Desde o início da emergência' : 'Nos últimos sete dias'}, recusámos `,
    refusals(count(n, 'um pedido', `${times} pedidos`), 'strong'),
    ' de fora para levar material que fica connosco.',
  ],
  nothing: 'Não há nada em votação.',
};

const waits: Words['today']['waits'] = {
  charter: { title: (name) => `Os estatutos de ${name}`, act: 'Ler e aceitar' },
  ballots: { act: 'Ler e votar' },
  offers: {
    title: (lot, from, to) => `Oferta de ${from}${to === undefined ? '' : ` para ${to}`}: ${lot}`,
    act: 'Aceitar ou recusar',
  },
  disputes: { title: (title) => `A impugnação de «${title}»`, act: 'Ler o processo' },
  keys: { title: (title) => `A sua chave para «${title}»`, act: 'Ver o que fazer' },
  suspensions: {
    title: (name, isMoved) => (isMoved ? `Suspender ${name}?` : `${name} recorre de uma suspensão`),
    act: 'Ler e decidir',
  },
  sabotage: {
    title: (facility, missing) => `Sabotagem em ${facility}: ${witnessesMissing(missing)}`,
    act: 'Viu alguma coisa?',
  },
  requests: { title: (party, lot) => `${party} pede ${lot}`, act: 'Responder' },
  overdue: { title: (lot, holder) => `${holder} já devia ter entregado ${lot}`, act: 'Ver o lote' },
  reports: {
    title: (party) => `${party === undefined ? 'Tem' : `${party} tem`} um relatório por entregar`,
    act: 'Ver o que falta',
  },
  amendments: { title: (title) => `Uma alteração à sua proposta «${title}»`, act: 'Ler e responder' },
  rebases: { title: (title) => `«${title}» precisa de novo texto`, act: 'Reescrever' },
  ownFreezes: { title: (title) => `A sua proposta «${title}» aguarda votação`, act: 'Ver' },
  applications: { title: (name) => `${name} quer aderir`, act: 'Decidir' },
  proposals: { title: (title) => `«${title}» aguarda admissão`, act: 'Ler e admitir' },
  freezes: { title: (title) => `«${title}» já pode ir a votos`, act: 'Pôr à votação' },
  claims: { title: (name) => `${name} reclama o direito de votar`, act: 'Decidir' },
  objections: { title: 'Uma reclamação sobre um caderno eleitoral', act: 'Decidir' },
  appeals: { title: 'Um recurso contra a ocultação de um comentário', act: 'Decidir' },
  stations: { title: (name) => `Uma mesa de voto: ${name}`, act: 'Confirmar' },
  relinkings: { title: (name) => `Alguém diz ser ${name}`, act: 'Reconhece a pessoa?' },
  strikings: { title: (name) => `${name} já não está cá?`, act: 'Confirmar' },
  imports: {
    title: (n) => `Uma lista de residentes com ${n === 0 ? 'alterações' : `${n} ${count(n, 'pessoa', 'pessoas')}`}`,
    act: 'Verificar',
  },
  sessions: { title: (title, place) => `${title}, ${place}`, act: 'Ver a ordem de trabalhos' },
  delegations: { title: (name) => `Já ninguém vota por si: ${name} saiu`, act: 'Escolher outra pessoa' },
  sunsets: { title: (title) => `«${title}» termina, salvo renovação por votação`, act: 'Ler' },
  orphans: { title: (title) => `«${title}» ficou sem proponente`, act: 'Assumir a proposta' },
};

const greetings: Words['today']['greetings'] = {
  votes: (name, n) => [`${name}, tem `, strong(`${feminine(n)} ${count(n, 'votação', 'votações')}`), ' à sua espera.'],
  things: (name, n) => [
    `${name}, tem `,
    strong(`${masculine(n)} ${count(n, 'assunto', 'assuntos')}`),
    ' à sua espera.',
  ],
};

const runsOut: Words['today']['runsOut'] = {
  'vote-opens': (it, title) => ['Abre a votação de ', it(`«${title}»`)],
  'vote-closes': (it, title) => ['Encerra a votação de ', it(`«${title}»`)],
  'canvass-ends': (it, title) => ['Termina a contagem dos boletins: ', it(`«${title}»`)],
  'unsealing-ends': (it, title) => ['São abertos os votos selados: ', it(`«${title}»`)],
  'contest-ends': (it, title) => ['Termina o prazo de impugnação: ', it(`«${title}»`)],
  'veto-ends': (it, title) => ['Termina o prazo de veto: ', it(`«${title}»`)],
  'timelock-ends': (it, title) => [it(`«${title}»`), ' entra em vigor'],
  'protocol-ends': (it, title) => [it(`«${title}»`), ' termina, salvo renovação por votação'],
  'barrier-ends': (it, title) => ['Termina a barreira: ', it(`«${title}»`)],
  'rally-ends': (it, title) => ['Termina a mobilização: ', it(`«${title}»`)],
  'offer-lapses': (it, title) => ['Caduca a ', it(`oferta de ${title}`), ' que recebeu'],
  unratified: (it, title) => [it(`«${title}»`), ' termina, salvo ratificação por votação'],
};

export const today: Words['today'] = {
  title: 'Hoje',
  sabotage: 'Sabotagem',
  situation,
  waits,
  greetings,
  ended: 'Caducou.',
  runsOut,
  until: (when, left) => `Até ${when}: ${left}`,
  begun: 'Já começou',
  begins: (when) => `Começa ${when}`,
  also: 'Também para si',
  more: (n) => `Mais ${n}`,
  proposedBy: (name) => `Proposta de ${name}`,
  closes: (when) => `Até ${when}`,
  otherVotes: 'Outras votações abertas',
  guide: {
    title: 'Próximos passos',
    done: '(feito)',
    underWay: 'Proposta feita: ver como está',
    needs: { keeper: 'Isto cabe a um fiel de armazém.', steward: 'Isto cabe a um administrador.' },
    steps: {
      rule: {
        title: 'Decidir o que fica cá',
        about: 'Votem a primeira regra, por exemplo «O cobre fica cá». Passa a aplicar-se a todas as vendas.',
        act: 'Propor uma regra',
      },
      keeper: {
        title: 'Eleger um fiel de armazém',
        about: 'Os fiéis de armazém pesam e entregam o material. Ainda não há nenhum.',
        act: 'Propor alguém',
      },
      load: {
        title: 'Receber a primeira carga',
        about: 'Pese-a, e diga o que é e de onde veio.',
        act: 'Receber uma carga',
      },
      handover: {
        title: 'Vender ou entregar material',
        about: 'Abra um lote para o vender. Os compradores não precisam de conta.',
        act: 'Ver os lotes',
      },
      invite: {
        title: 'Convidar as restantes pessoas',
        about: 'Envie uma ligação, ou imprima um cartaz com um código.',
        act: 'Convidar pessoas',
      },
    },
  },
  notVoted: '(ainda não votou)',
  allProtocols: 'Todos os protocolos',
  noVotes: 'Não há votações abertas',
  noVotesYet: 'As votações abertas aparecem aqui, com a contagem. Qualquer membro pode fazer uma proposta.',
  clocks: 'Próximos prazos',
  backup: {
    recent: (when) => `Última cópia de segurança completa: ${when}.`,
    old: (days) => `A última cópia de segurança completa tem ${days} dias`,
    none: 'Não há registo de uma cópia de segurança completa',
    ask: 'Se o servidor avariar, perde-se tudo o que não tiver cópia. Peça a quem o gere que agende este comando para todas as noites:',
    command: 'biolithic backup --all PASTA',
  },
  noClocks: 'Não há prazos a decorrer. Os das votações, dos protocolos e das ofertas aparecem aqui.',
  news: (since) => (since === undefined ? 'Decidido esta semana' : `Novidades desde ${since}`),
  noNews: 'Ainda nada foi decidido. Os resultados das votações aparecem aqui.',
  whatItIs: (name) => [strong(name), ' recupera resíduos e decide por votação o destino a dar-lhes.'],
  inForce: 'O que está em vigor',
  nothingInForce: 'Não há protocolos em vigor. O que os membros aprovarem aparece aqui.',
  since: (day) => `Desde ${day}`,
  upForVote: 'Em votação',
  join: 'Aderir',
  howToJoin: 'A adesão é por convite, com uma ligação ou um código QR. Fale com um membro que conheça.',
  applied: 'Pediu para aderir',
  appliedNext:
    'Quando um administrador aprovar o pedido, passa a ver o que os membros veem e a participar nas novas votações.',
  nothingWaits: (parties) => ['Não há nada pendente para ', strong(parties), '.'],
  asked: (parties) => `Pedidos de ${parties}`,
  notAsked: 'Ainda nenhum.',
  answers: {
    open: (holder) => `Aguarda resposta de ${holder}`,
    offered: (holder) => `Oferecido por ${holder}`,
    met: () => 'Entregue',
    declined: (holder) => `Recusado por ${holder}`,
    withdrawn: () => 'Retirado',
    lapsed: () => 'Caducou',
  },
  refusedBy: (rule) => `Ao abrigo de «${rule}»`,
  refusedYou: 'O que foi recusado, e porquê',
  nothingRefused: 'Nenhum pedido foi recusado.',
  allRefusals: 'Todos os pedidos recusados',
  notYet: 'Ainda não há aqui uma comunidade',
  notYetNext: 'Uma pessoa cria-a e convida outras duas. Fica constituída quando as três aceitarem os estatutos.',
  notYetThen: 'Ainda não havia aqui uma comunidade.',
  found: 'Criar uma comunidade',
  lately: 'Resultados das últimas votações',
  allDecisions: 'Todas as decisões',
  gate: 'Recusados à porta',
  gateTold: (n, requests) =>
    `Cada pedra representa ${count(n, 'um pedido recusado', `${requests} pedidos recusados`)} por um protocolo.`,
  noneRefused: 'Nenhum pedido de fora foi recusado nos últimos sete dias.',
  who: 'Quem pediu',
  inAll: 'Total',
  times: (n, number, day) => `${number} ${count(n, 'pedido', 'pedidos')}, ${day}`,
  stock: (mass) => `${mass} de material: de onde veio e quem o guarda`,
  outside: (mass) => `Há ${mass} em entidades externas.`,
  allHere: 'Nada está em entidades externas.',
  noStock: 'Ainda não entrou material',
  noStockYet: 'Quando os fiéis de armazém derem entrada de material, verá aqui de onde veio e quem o guarda.',
  asTable: 'Mostrar em tabela',
  unweighed: (list) => `Sem pesagem: ${list}.`,
  drawn: 'O fluxo dos materiais, da origem até quem os guarda. A tabela abaixo tem os mesmos dados.',
  members: 'Membros',
  outsiders: 'De fora',
  others: 'Outros',
  otherSources: 'Outras origens',
  material: 'Material',
  source: 'Origem',
  holder: 'Quem guarda',
  mass: 'Massa',
};
