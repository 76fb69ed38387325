// What protocols and measures say. Lists come in as they are to be read.
import type { Words } from '../en/index.ts';
import { agreeing, ROLES } from './grammar.ts';

export const clauses: Words['clauses'] = {
  roles: ROLES,
  anyMaterial: 'qualquer material',
  untouchable: (materials, except) =>
    `Ninguém de fora pode adquirir nem guardar ${materials}${except === '' ? '' : `, exceto ${except}`}.`,
  untouchableFor: (parties, materials) => `É proibido a ${parties} adquirir ou guardar ${materials}.`,
  freesProducts: 'Os produtos derivados ficam isentos.',
  inherited: (inputs) => `Este lote foi feito de ${inputs}, por isso a regra também se lhe aplica.`,
  carriers: (parties) => `O transporte pode ser feito por ${parties}.`,
  quota: (party, amount, time) => `${party} pode levar ${amount} num período de ${time}.`,
  mandate: (party, protocol) => `${party} tem isenção enquanto «${protocol}» estiver em vigor.`,
  keepers: (roles, materials) => `Só um ${roles} pode receber ${materials}.`,
  twoPerson: (materials, role) => `Cada entrega de ${materials} tem de ser confirmada por outro ${role}.`,
  dwell: (materials, time) => `Ninguém guarda ${materials} por mais de ${time}.`,
  allocation: (materials, time, shares) =>
    `As entradas de ${materials} num período de ${time} são repartidas: ${shares}. Mais ninguém recebe.`,
  share: (to, share) => `${share} para ${to}`,
  closes: (attempts, within, materials, lasting) =>
    `Quem tiver ${attempts} ${agreeing(attempts, 'recusa', 'recusas')} em ${within} não recebe ${materials} durante ${lasting}.`,
  hands: (materials, roles) => `Enquanto houver uma barreira, só um ${roles} pode receber ${materials}.`,
  reporting: (materials, time, report) =>
    `Quem guarda ou recebe ${materials} entrega relatórios com intervalos de ${time}: ${report}.`,
  exempt: (parties) => `Não se aplica a ${parties}.`,
  overdue: 'Quem tiver um relatório em atraso não recebe mais até o entregar.',
  measure: {
    repeal: (title) => `O protocolo «${title}» é revogado e deixa de vigorar.`,
    term: (day) => `O mandato termina a ${day}.`,
    expelMember: (person) => `${person} deixa de ser membro.`,
    register: {
      external: (party) => `${party} fica registada como entidade externa.`,
      carrier: (party) => `A entidade ${party} fica registada como transportadora.`,
      facility: (party) => `${party} fica registada como instalação nossa.`,
    },
    ally: (party) => `A entidade ${party} passa a ser nossa aliada.`,
    expelParty: (party) => `A entidade ${party} é excluída.`,
    barrier: (until, materials, parties) =>
      `Até ${until}, uma barreira impede a entrega de ${materials} a ${parties ?? 'entidades externas'}.`,
    transit: {
      finish: 'As cargas que já estão com um transportador ainda podem ser entregues.',
      return: 'As cargas que já estão com um transportador têm de regressar.',
    },
    lift: (title) => (title ? `A barreira «${title}» é retirada.` : 'É retirada uma barreira.'),
    rally: (place, until, purpose) => `Todos são chamados a comparecer (${place}, até ${until}): ${purpose}`,
    ratifySuspension: (protocol, until) => `Uma cláusula de «${protocol}» continua suspensa até ${until}.`,
    ratifyEmergency: (title) => `A decisão de emergência${title ? ` «${title}»` : ''} mantém-se em vigor.`,
    ends: (day) => `Caduca a ${day}.`,
  },
};
