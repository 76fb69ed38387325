// Lots, offers, requests.
import { strong } from '../../kit/phrase.tsx';
import type { Words } from '../en/index.ts';
import { count, first, masculine } from './grammar.ts';

/** The reader, after a preposition. After `de` a possessive takes its place. */
const YOU = 'si';

const heldBy = (who: string): string => (who === YOU ? 'à sua guarda' : `à guarda de ${who}`);
const ownedBy = (who: string): string => (who === YOU ? 'propriedade sua' : `propriedade de ${who}`);
const onBehalfOf = (party?: string): string => (party === undefined ? '' : `, em nome de ${party}`);
const requests = (n: number): string => `${first(masculine(n))} ${count(n, 'pedido', 'pedidos')}`;

const METHODS = { weighed: 'pesado', counted: 'contado', estimated: 'estimado' };
const MODELS = {
  'identity-preserved': 'mantido tal como chegou',
  segregated: 'mantido à parte de outros materiais',
  'controlled-blending': 'misturado com outros em proporções conhecidas',
  'mass-balance': 'misturado com outros',
};

export const materials: Words['materials'] = {
  title: 'Materiais',
  whom: ({ is, name }) => ({ us: 'todos nós', you: YOU, other: name })[is],
  who: ({ is, name }) => (is === 'us' ? 'Todos nós' : name),
  quoted: (text) => `«${text}»`,
  stuff: (name) => name.replace(/^\p{Lu}(?=\p{Ll})/u, (initial) => initial.toLowerCase()),
  of: (amount, stuff) => `${amount} de ${stuff}`,
  number: (number) => `Lote ${number}`,
  lots: (n, shown) => `${shown} ${count(n, 'lote', 'lotes')}`,
  severalLoads: 'várias cargas',

  stock: {
    has: { us: () => 'Temos ', you: () => 'O que é seu ou lhe foi oferecido: ' },
    noneLeft: ['Já ', strong('não temos nada.')],
    booked: 'Nos registos: ',
    heldOutside: (amount) => `Deste total, entidades externas guardam ${amount}.`,
    ownedOutside: (amount) => `Não inclui ${amount} de entidades externas.`,
    ownedBy: (name) => `pertence a ${name}`,
    holds: { us: () => 'A comunidade guarda ', you: () => 'Tem à sua guarda ', other: (name) => `${name} guarda ` },
    owns: { us: () => 'A comunidade possui ', you: () => 'Possui ', other: (name) => `${name} possui ` },
    weighed: (who, sum, lots, others) => [
      who,
      strong(sum),
      ` em ${lots}${others === undefined ? '' : `, além de ${others} sem pesagem`}.`,
    ],
    unweighed: (who, lots, stuff) => [who, strong(stuff === undefined ? lots : `${lots} de ${stuff}`), '.'],
    found: (search) => `Resultados para «${search}».`,
    none: 'Sem resultados.',
    all: 'Mostrar tudo',
    empty: 'Ainda não há nada aqui.',
    emptyWhy: 'Quando um fiel de armazém der entrada do primeiro lote, verá aqui o que há, de onde veio e quem o tem.',
    ownEmpty: 'Não tem nada à sua guarda nem a caminho.',
    ownEmptyWhy: 'Peça um material e uma quantidade. Um fiel de armazém procura um lote adequado.',
    closed: 'Só os membros veem o que temos e onde está.',
    closedWhy: 'Qualquer pessoa pode ver que materiais recuperamos.',
    otherPages: 'Outras páginas',
    catalogue: 'Todos os materiais',
    requests: 'Pedidos',
    search: 'Pesquisa',
    searchHint: 'Número, material ou local',
    material: 'Material',
    holder: 'Guardado por',
    owner: 'Pertence a',
    any: 'Qualquer',
    anybody: 'Qualquer',
    find: 'Procurar',
    sums: 'Existências',
    notWeighed: 'Sem pesagem',
    list: 'Lote a lote',
    newest: 'Os mais recentes aparecem primeiro.',
    lot: 'Lote',
    from: 'Origem',
    since: 'Desde',
    rowSince: 'desde',
    rowFrom: ', origem:',
    offered: (to) => `oferecido a ${to}`,
    next: 'Lotes mais antigos',
  },

  waits: {
    offer: (what, to) => `Uma oferta para ${to}: ${what}`,
    request: (party, what) => `${party} pede ${what}`,
    second: (what) => `Falta a confirmação de outro fiel de armazém: ${what}`,
    answer: 'Responder',
    confirm: 'Ver',
  },

  lot: {
    title: (what, holder, owner, isCarried) =>
      holder === owner
        ? [`${what}, `, strong(holder === YOU ? 'propriedade sua e à sua guarda' : `propriedade e guarda de ${holder}`)]
        : [`${what}, `, strong(`${isCarried ? 'em trânsito ' : ''}${heldBy(holder)}`), `, ${ownedBy(owner)}`],
    from: (source) => `Origem: ${source}.`,
    found: (method, day, model) => `Lote ${METHODS[method]} a ${day} e ${MODELS[model]}.`,
    place: (place) => `Local: ${place}.`,
    leaveBy: (day) => `Tem de sair até ${day}.`,
    overdue: (day) => `Devia ter saído até ${day}.`,
    empty: (stuff) => [strong('Não resta nada'), ` neste lote de ${stuff}`],
    merged: (stuff, number) => [`Este lote de ${stuff} foi `, strong(`integrado no lote ${number}`)],
    began: {
      'split-off': (day) => `Separado de outro lote em ${day}.`,
      made: (day) => `Produzido em ${day}.`,
      found: (day) => `Encontrado em ${day}.`,
    },
    notYet: 'Este lote ainda não tinha entrado.',
    first: 'Ir para o momento da entrada',
  },

  hands: {
    title: 'Por que mãos passou',
    untilNow: (length) => `${length}, até agora`,
    untilThen: (length) => `${length}, até então`,
    just: 'a partir deste momento',
    short: (length) => `durante ${length}`,
    owned: (owners) => {
      const told = owners.map(([who, since]) =>
        since === undefined ? ownedBy(who) : `desde ${since}, ${ownedBy(who)}`,
      );
      return `${first(told.join('; '))}${owners.length === 1 ? ', desde o primeiro dia' : ''}`;
    },
    under: 'Sujeito a',
    since: (day) => `desde ${day}`,
  },

  rules: {
    title: 'O que é proibido',
    none: 'Nada.',
    free: (stuff) => `Não há regras em vigor sobre ${stuff}.`,
    saysSo: (rule, title, since, until) => [
      'É o que determina ',
      rule(title),
      `, desde ${since}${until === undefined ? '' : ` e até ${until}`}.`,
    ],
    barrier: (title, until) => `«${title}»: até ${until}, uma barreira mantém o lote nas nossas mãos.`,
    suspended: (rule, title) => ['Os guardiões suspenderam uma parte de ', rule(title), ' que se lhe aplica.'],
    vote: (title) => `Falta o seu voto: ${title}`,
  },

  signed: {
    takenIn: (who, method, party) => `${first(METHODS[method])} à entrada por ${who}${onBehalfOf(party)}.`,
    began: (how, who, party) =>
      `${{ 'split-off': 'Separado', made: 'Produção registada', found: 'Encontrado' }[how]} por ${who}${onBehalfOf(party)}.`,
    handedOver: (from, to, party) => `Entregue por ${from} e recebido por ${to}${onBehalfOf(party)}.`,
    tookOver: (to, party) => `Recebido por ${to}${onBehalfOf(party)}.`,
    confirmed: (who) => `Confirmado por ${who}.`,
    owned: (who) => `Desde então, é ${ownedBy(who)}.`,
    entrusted: (who) => `Ficou à nossa guarda após a saída ou suspensão de ${who}.`,
    returned: (who) => `${who} regressou e voltou a guardá-lo.`,
    givenUp: (who) => `Cedido por ${who}. Desde então, pertence a todos nós.`,
    cameIn: 'Entrada',
  },

  label: { title: 'Etiqueta', code: 'Código que abre esta página', print: 'Imprima esta página: só sai a etiqueta.' },

  changed: {
    title: 'O que mudou desde então',
    nothing: 'Nada. Continua onde estava.',
    passed: (who, isStill) => `Ficou ${heldBy(who)}${isStill ? ', e assim continua' : ''}.`,
    merged: (number) => `Foi integrado no lote ${number}.`,
    amount: (amount) => `Tem agora ${amount}.`,
    place: (place) => `Local atual: ${place}.`,
    binds: (title) => `«${title}» entrou em vigor.`,
    binding: (title) => `«${title}» deixou de se aplicar.`,
  },

  told: {
    title: (owner, community) => ['Este lote pertence a ', strong(owner ?? `um membro de ${community}`), '.'],
    holder: (holder, community) =>
      holder === undefined || holder === community
        ? `Está à guarda de ${community}. Se notar algum problema, avise um dos nossos membros.`
        : `Está à guarda de ${holder}. Se notar algum problema, avise quem o guarda ou um membro de ${community}.`,
  },

  answer: {
    title: ({ is, name }) =>
      `Este lote ${{ us: 'foi oferecido à comunidade', you: 'foi-lhe oferecido', other: `foi oferecido a ${name}` }[is]}`,
    terms: (from, isGiven, owner) =>
      `${from} cede ${isGiven ? 'a guarda e a propriedade' : `só a guarda. Continua a ser ${ownedBy(owner)}`}.`,
    until: (when) => `A oferta é válida até ${when}.`,
    second: (role) => `Outro ${role} tem de confirmar a oferta nesta página, antes de ela poder ser aceite.`,
    place: 'Onde vai ficar?',
    placeHint: (place) => `Até agora: ${place}`,
    accept: 'Aceitar',
    decline: 'Recusar',
  },

  confirm: {
    title: 'Confirma esta entrega?',
    text: (from, to) =>
      `${from} quer passar o lote para ${to}. A entrega tem de ser verificada primeiro por outra pessoa.`,
    act: 'Confirmar',
  },

  offered: {
    title: 'Oferta pendente',
    text: (from, to, since) => `Oferta de ${from} para ${to}, feita a ${since}.`,
    confirmed: (who) => `Confirmada por ${who}.`,
    withdraw: 'Retirar a oferta',
  },

  offer: {
    title: 'Entregar o lote',
    as: ({ is, name }) =>
      ({
        us: 'Está à guarda da comunidade, de que é fiel de armazém.',
        you: 'Está à sua guarda.',
        other: `Representa ${name}, que o guarda.`,
      })[is],
    inTrust: (who) =>
      `O lote está reservado para ${who}. Ninguém o pode entregar enquanto a suspensão não estiver resolvida.`,
    to: 'A quem?',
    choose: 'Escolha',
    ours: 'Da comunidade',
    store: 'Todos nós',
    newFacility: 'Uma nova instalação…',
    newParty: 'Uma nova entidade externa…',
    newName: 'Nome (público)',
    carriers: 'Transportadores',
    outside: 'De fora',
    members: 'Membros',
    closed: (title) => `Proibido por «${title}»`,
    name: 'Nome de um membro',
    nameHint: 'A lista é demasiado longa. Procure e depois escolha acima.',
    find: 'Procurar',
    passes: 'O que é transferido?',
    custody: (owner) => `Só a guarda. Continua a ser ${ownedBy(owner)}`,
    ownership: 'A guarda e a propriedade',
    purpose: 'Para que fim?',
    custodyOnly: 'O proprietário não muda. Só o proprietário o pode vender ou doar.',
    noPurpose: 'Nenhum em especial',
    expires: 'Qual é o prazo de resposta?',
    never: 'Sem prazo',
    until: (when) => `Até ${when}`,
    act: 'Oferecer',
    note: 'O lote fica onde está até a oferta ser aceite.',
  },

  requested: {
    title: (party) => `${party} pede este lote`,
    answer: 'A sua resposta',
    others: 'Quem o pede',
    taken: 'De momento, está oferecido a outro destinatário.',
    since: (day) => `desde ${day}`,
    offer: (party) => `Oferecer a ${party}`,
    decline: 'Recusar',
  },

  ask: {
    title: 'Pedir este lote',
    as: 'Em nome de quem?',
    asParty: (name) => `O pedido é feito em nome de ${name}.`,
    purpose: 'Para que fim?',
    act: 'Pedir',
    note: 'Quem guarda o lote vai responder. Os membros podem ver o seu pedido.',
    already: 'Já pediu este lote e ainda não teve resposta.',
    request: 'Ver o seu pedido',
  },

  giveUp: {
    title: 'Ceder à comunidade',
    text: 'O lote é seu. Se o ceder, passa a ser de todos nós. Não pode voltar atrás.',
    act: 'Ceder',
  },

  refused: {
    title: {
      untouchable: 'Este material fica connosco',
      'certified-keeper': 'Tem de ser outra pessoa a receber',
      'two-person': 'Falta a confirmação de outra pessoa',
      dwell: 'Há outro lote que tem de sair primeiro',
      allocation: 'Não resta tanto para repartir',
      'barrier-response': 'De momento, está bloqueado',
      reporting: 'Falta um relatório',
    },
    barrier: 'Uma barreira retém este material',
    rule: (title) => `A regra: ${title}`,
    decided: (day) => `Aprovada por votação a ${day}.`,
    vote: 'Ver a votação',
    check: 'Verificar a contagem',
    now: 'O que pode fazer agora',
    can: {
      untouchable: [
        'Ofereça o lote a um membro ou a uma das nossas instalações.',
        'Se discorda da regra, proponha uma exceção. Será votada por todos.',
      ],
      'certified-keeper': ['Peça a alguém com esse cargo que aceite o lote.'],
      'two-person': ['Peça a alguém com esse cargo que abra esta página e confirme a oferta.'],
      dwell: ['Entregue o que está guardado há demasiado tempo. Depois pode entrar mais.'],
      allocation: ['Espere que entre mais material ou ofereça um lote mais pequeno.'],
      'barrier-response': ['Volte a pedir quando esse prazo terminar.'],
      reporting: ['Entregue o relatório. Depois pode entrar mais material.'],
    },
    outside: ['Fale com um membro. Qualquer um pode propor uma exceção, que é votada por todos.'],
    seen: 'Os membros podem ver o seu pedido.',
    wait: 'Espere que a barreira termine ou proponha retirá-la.',
  },

  requests: {
    title: 'Pedidos',
    waiting: (n) => [strong(requests(n)), ` ${count(n, 'aguarda', 'aguardam')} a sua resposta.`],
    open: (n, who) =>
      n === 0
        ? [who === undefined ? 'Não há pedidos pendentes.' : `${who} não tem pedidos pendentes.`]
        : [
            strong(requests(n)),
            ` ${who === undefined ? '' : `de ${who} `}${count(n, 'aguarda', 'aguardam')} resposta.`,
          ],
    closed: 'Os pedidos só são visíveis para os membros e para quem os fez.',
    none: 'Ainda não há pedidos.',
    ownNone: 'Ainda não fez pedidos.',
    asked: 'O que foi pedido',
    barred: 'Recusados por uma regra',
    barredWhy: 'Estes pedidos não chegaram a ninguém: há uma regra em vigor que os proíbe.',
    row: (party, what) => `${party}: ${what}`,
    by: (rules) => `ao abrigo de ${rules}`,
    more: 'Mais antigos',
    all: 'Todos os pedidos',
  },

  intake: {
    newMaterial: 'Adicionar um material ao catálogo',
    us: 'Todos nós',
    me: 'Eu',
    material: 'Material',
    choose: 'Escolha um material',
    amount: 'Quantidade',
    unit: 'Unidade',
    name: 'Como se chama?',
    wasteCode: 'Código LER, se for um resíduo',
    wasteCodeHint: 'Seis algarismos da Lista Europeia de Resíduos, como 15 01 07 para embalagens de vidro.',
    enter: 'Adicionar',
  },
  catalogue: {
    title: 'Materiais',
    heading: (n) =>
      n === 0
        ? ['O catálogo ainda está vazio.']
        : ['Recuperamos ', strong(`${masculine(n)} ${count(n, 'material', 'materiais')}`), '.'],
    empty:
      'Um fiel de armazém ou um administrador adiciona o primeiro material. Depois já se pode dar entrada de lotes.',
    waste: (code) => `Código LER ${code}`,
    none: 'Sem existências',
    sum: (amounts, lots) => `${amounts} em ${lots}`,
    see: 'Ver os lotes',
    free: 'Não está sujeito a nenhuma regra.',
    next: 'Mais materiais',
  },

  request: {
    holder: ({ is, name }) => ({ us: 'um fiel de armazém', you: YOU, other: name })[is],
    title: (party, what, isOpen) => [`${party} ${isOpen ? 'pede' : 'pediu'} `, strong(what), '.'],
    state: {
      open: (holder) => (holder === YOU ? 'Aguarda a sua resposta' : `Aguarda resposta de ${holder}`),
      offered: (holder) => `Oferecido por ${holder}`,
      met: () => 'Entregue',
      declined: (holder) => `Recusado por ${holder}`,
      withdrawn: () => 'Retirado',
      lapsed: (_, rule) => (rule === undefined ? 'Caducou' : `Caducou quando «${rule}» entrou em vigor`),
    },
    asked: (who) => `Pedido feito por ${who}.`,
    story: 'Andamento do pedido',
    mark: 'O pedido',
    lot: 'Ver o lote',
    withdraw: 'Retirar o pedido',
    withdrawNote: 'O lote fica como está.',
    answerOffer: 'Responder à oferta',
  },
};
