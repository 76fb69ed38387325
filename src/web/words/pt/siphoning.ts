// Who is after what.
import type { Words } from '../en/index.ts';
import { count } from './grammar.ts';

export const siphoning: Words['siphoning'] = {
  title: 'Quem quer o quê',
  ownTitle: 'Os seus pedidos até agora',
  none: 'Ainda nenhuma entidade externa pediu ou recebeu material.',
  others: (n) => `Mais ${n} ${count(n, 'entidade', 'entidades')}`,
  togetherWith: (affiliates) => `Em conjunto com ${affiliates}`,
  asked: 'Pediu',
  refused: 'Recusado',
  received: 'Recebeu',
  nothing: 'nada',
  never: 'nunca',
  andMore: (n) => `e mais ${n}`,
  times: (n, shown) => (n === 1 ? 'uma vez' : n === 2 ? 'duas vezes' : `${shown} vezes`),
  byRule: (rule, times) => [', por ', rule, ` (${times})`],
  timesByRule: (times, rule) => [`${times}, por `, rule],
  trendTitle: 'Tendência',
  trend: (n, lately, before) =>
    `${lately} ${count(n, 'recusa', 'recusas')} nas últimas quatro semanas, ${before} nas quatro anteriores.`,
  noTrend: 'Nenhuma recusa nas últimas oito semanas.',

  includes: (affiliates) => `Os números incluem ${affiliates}.`,
  refusedOf: (n, refused, all, asked) =>
    `${count(n, 'Foi recusado', 'Foram recusados')} ${refused} de ${asked} ${count(all, 'pedido', 'pedidos')}.`,
  toParty: 'Representantes, afiliadas e lotes',
  fromParty: 'Resumo dos pedidos e das recusas',
  byMaterial: 'Por material',
  noDealings: 'Não há registo de pedidos desta entidade, nem de entregas que tenha recebido.',
  handovers: 'Últimas entregas',

  patterns: {
    title: 'Padrões',
    about: 'É isto que o registo mostra. Pode haver uma boa razão, por isso pergunte antes de tirar conclusões.',
    see: (n) => (n === 1 ? 'Ver as entradas' : `Ver os ${n} padrões e as suas entradas`),
    told: {
      'repeated-tries': ({ party, stuff }) => `${party} voltou a pedir ${stuff} depois de uma recusa.`,
      'asked-by-affiliate': ({ party, later, stuff }) =>
        `${later} pediu ${stuff} depois de uma recusa à sua afiliada ${party}.`,
      'through-a-member': ({ party, later, stuff, days }) =>
        `${later ?? party} recebeu ${stuff} de um membro nos ${days} dias seguintes a uma recusa${later ? ` a ${party}` : ''}.`,
    },
    entry: {
      request: (party, what) => `${party} pediu ${what}`,
      refusal: (party, what) => `${party} pediu ${what}, e o pedido foi recusado`,
      handover: (party, what, member) => `${party} recebeu ${what}, por entrega de ${member}`,
    },
    more: 'Faltam aqui algumas entradas mais antigas. Estão todas no histórico.',
  },

  respond: {
    rule: 'Uma regra impede de vez que esta entidade receba os materiais, se os membros a aprovarem. Pode alterar a entidade e os materiais no formulário.',
    propose: 'Propor uma regra',
    barrier: 'Uma barreira faz o mesmo por tempo limitado.',
  },

  reports: {
    title: 'No portão e por telefone',
    short: 'Relatos',
    about:
      'O que pessoas de fora tentaram, segundo os membros. Estes relatos não excluem ninguém nem contam como recusas.',
    none: 'Ainda ninguém registou uma tentativa.',
    count: (n) => `${n} ${count(n, 'relato de um membro', 'relatos de membros')}`,
    all: 'Todos os relatos',
    unknown: 'Entidade desconhecida ou não registada',
    by: (name) => `Relato de ${name}`,
  },
  form: {
    title: 'Registar uma tentativa',
    fields: {
      channel: { label: 'Onde foi?', options: { gate: 'No portão', phone: 'Por telefone', other: 'Noutro local' } },
      statement: { label: 'O que aconteceu?', hint: 'Quem era, o que queria, e o que lhe respondeu?' },
      party: { label: 'Em nome de quem agiu?', hint: 'Deixe em branco se não souber, ou se não estiver na lista.' },
      material: { label: 'Que material queria?' },
      occurredAt: { label: 'Quando foi?', hint: 'Deixe em branco se foi agora mesmo.' },
    },
    consequence: 'Os membros veem isto como um relato seu, com o seu nome. A entidade não o vê, nem fica excluída.',
    submit: 'Registar',
  },
  withdrawal: {
    title: 'Retirar o meu relato',
    fields: {},
    consequence: 'Deixa de aparecer e de contar, mas fica no Registo. Para o corrigir, registe a tentativa de novo.',
    submit: 'Retirar',
  },

  acts: {
    AttemptReportWithdrawn: 'Retirou o relato de uma tentativa',
    AttemptReported: 'Registou uma tentativa de alguém de fora',
  },
  recordSentences: {
    AttemptReported: '{reporter} relatou uma [tentativa](/reported-attempts) de uma entidade desconhecida.',
    'AttemptReported party': '{reporter} relatou uma [tentativa](/reported-attempts) de {party}.',
    AttemptReportWithdrawn: '{actor} retirou o seu relato de uma tentativa.',
  },
};
