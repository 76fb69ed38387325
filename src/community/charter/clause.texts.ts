// Texts that describe clauses and measures. Lists are passed in already formatted.

const ROLES = {
  member: 'member',
  steward: 'steward',
  guardian: 'guardian',
  keeper: 'keeper',
  auditor: 'auditor',
  arbiter: 'arbiter',
  chronicler: 'chronicler',
};

export const clauses = {
  roles: ROLES,
  anyMaterial: 'any material',
  untouchable: (materials: string, except: string) =>
    `Nobody from outside may take ${materials}, to own or to hold${except === '' ? '' : `, except ${except}`}.`,
  untouchableFor: (parties: string, materials: string) => `${parties} may not take ${materials}, to own or to hold.`,
  freesProducts: 'Products made of it are exempt.',
  inherited: (inputs: string) => `This lot was made from ${inputs}, so the rule applies to it too.`,
  carriers: (parties: string) => `${parties} may carry it.`,
  quota: (party: string, amount: string, time: string) => `${party} may take ${amount} within ${time}.`,
  mandate: (party: string, protocol: string) => `${party} is exempt while “${protocol}” is in force.`,
  keepers: (roles: string, materials: string) => `Only a ${roles} may take over ${materials}.`,
  twoPerson: (materials: string, role: string) =>
    `Nobody hands over ${materials} alone: another ${role} has to confirm it.`,
  dwell: (materials: string, time: string) => `Nobody keeps ${materials} for longer than ${time}.`,
  allocation: (materials: string, time: string, shares: string) =>
    `Any ${materials} received within ${time} is shared out: ${shares}. Nobody else gets any.`,
  share: (to: string, share: string) => `${share} to ${to}`,
  closes: (attempts: string, within: string, materials: string, lasting: string) =>
    `Whoever is refused ${attempts} times within ${within} gets no ${materials} for ${lasting}.`,
  hands: (materials: string, roles: string) =>
    `While a barrier keeps ${materials} in, only a ${roles} may take it over.`,
  reporting: (materials: string, time: string, report: string) =>
    `Whoever holds or gets ${materials} reports every ${time}: ${report}.`,
  exempt: (parties: string) => `This does not apply to ${parties}.`,
  overdue: 'Whoever is late with a report gets no more until they have filed it.',
  /** Sentences that describe the effects of measures, other than a protocol's clauses. */
  measure: {
    repeal: (title: string) => `“${title}” is repealed, and no longer binds anybody.`,
    term: (day: string) => `The term ends on ${day}.`,
    expelMember: (person: string) => `${person} is no longer a member.`,
    register: {
      external: (party: string) => `${party} is registered as an outsider.`,
      carrier: (party: string) => `${party} is registered as a carrier.`,
      facility: (party: string) => `${party} is registered as one of our facilities.`,
    },
    ally: (party: string) => `${party} becomes an ally.`,
    expelParty: (party: string) => `${party} is expelled.`,
    barrier: (until: string, materials: string, parties: string | undefined) =>
      `Until ${until}, a barrier stops ${parties ?? 'anybody from outside'} from getting ${materials}.`,
    transit: {
      finish: 'Loads that a carrier already has may still be delivered.',
      return: 'Loads that a carrier already has must come back.',
    },
    lift: (title: string | undefined) => (title ? `The barrier “${title}” is lifted.` : 'A barrier is lifted.'),
    rally: (place: string, until: string, purpose: string) =>
      `Everybody is called to ${place}, until ${until}: ${purpose}`,
    ratifySuspension: (protocol: string, until: string) => `A clause of “${protocol}” stays suspended until ${until}.`,
    ratifyEmergency: (title: string | undefined) =>
      `The emergency decision${title ? ` “${title}”` : ''} stays in force.`,
    ends: (day: string) => `It ends by itself on ${day}.`,
  },
};
