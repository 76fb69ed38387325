// Lots on hold.
import type { Words } from '../en/index.ts';

export const holds: Words['holds'] = {
  onHold: 'Retido.',
  orderedBy: (name, place, until) => `${name} reteve os lotes em «${place}» até ${until}.`,
  voted: (place, until) => `Uma votação reteve os lotes em «${place}» até ${until}.`,
  onlyMoved: 'Só podem ser postos a salvo ou contados, e continuam retidos no novo local.',
  forbidden: 'Enquanto estiver retido, tudo exceto mudá-lo de local e contá-lo.',
  askSteward: 'Qualquer administrador pode levantar a retenção.',
  withdrawFirst: 'Para mudar este lote de local, retire primeiro a oferta.',
  seeIncident: 'Ver o incidente',
  move: 'Pôr a salvo',
  count: 'Contar os lotes deste local',
  lotsOnHold: (n) => (n === 0 ? 'Este local está sob retenção' : n === 1 ? '1 lote retido' : `${n} lotes retidos`),
  moved: 'Postos a salvo',
  more: (n) => `e mais ${n}`,
  seePlace: 'Ver todos os lotes deste local',
  ended: 'A retenção terminou',
  liftedBy: (name) => `${name} levantou-a antes do prazo.`,
  needsVote: (day) => `Até ${day}, repetir a retenção exige uma votação.`,
  propose: 'Propor repeti-la',
  repeats: 'A retenção é repetida por 72 horas. Os lotes só podem ser postos a salvo ou contados.',
  covers: (place) => `Abrange os lotes em «${place}». Só os membros veem o local.`,
  protect: 'Proteger os lotes',
  whatFor:
    'Uma retenção impede, até 72 horas, que os lotes deste local sejam vendidos, entregues, usados ou alterados.',
  needsPlace: 'Este incidente não indica nenhum local. Para reter lotes, dê o alarme no local onde estão.',
  whoCan: 'Um fiel de armazém ou um guardião pode ordená-la.',
  off: 'Os estatutos não permitem reter lotes.',
  seeRule: 'Ver a regra',
  order: {
    title: 'Reter os lotes deste local',
    fields: { hours: { label: 'Por quantas horas?', hint: 'No máximo 72.' } },
    consequence:
      'Os lotes só poderão ser postos a salvo ou contados. As ofertas em aberto não podem ser aceites. Qualquer administrador pode levantar a retenção, e repeti-la no prazo de 30 dias exige uma votação.',
    submit: 'Reter os lotes',
  },
  lift: {
    title: 'Levantar a retenção',
    fields: {},
    consequence:
      'Os lotes voltam a poder ser entregues e usados. Outra retenção neste local no prazo de 30 dias exige uma votação.',
    submit: 'Levantar a retenção',
  },
  acts: {
    HoldOrdered: 'Reteve lotes',
    HoldLifted: 'Levantou uma retenção',
  },
  recordSentences: {
    HoldOrdered: '{by} [reteve](/incidents/{incident}) os lotes em «{location}» até {until}.',
    HoldRepeated: 'Uma votação voltou a [reter](/incidents/{incident}) os lotes em «{location}» até {until}.',
    HoldLifted: '{by} levantou a [retenção](/incidents/{incident}) dos lotes em «{location}».',
  },
};
