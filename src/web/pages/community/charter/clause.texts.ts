// Texts that describe clauses and measures. Lists are passed in already formatted.
import { message } from '#messages';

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
  untouchable: message<{ materials: string; except: string }>(
    'Nobody from outside may take {materials}, to own or to hold{hasExcept, select, true {, except {except}} other {}}.',
  ),
  untouchableFor: message<{ parties: string; materials: string }>(
    '{parties} may not take {materials}, to own or to hold.',
  ),
  freesProducts: 'Products made of it are exempt.',
  inherited: message<{ inputs: string }>('This lot was made from {inputs}, so the protocol applies to it too.'),
  carriers: message<{ parties: string }>('{parties} may carry it.'),
  quota: message<{ party: string; amount: string; materials: string; time: string }>(
    '{party} may take at most {amount} of {materials} within {time}.',
  ),
  quotaTerms:
    'Under a quota, lots without a weight are refused, and asking for too much is recorded as a siphon attempt.',
  mandate: message<{ party: string; protocol: string }>('{party} is exempt while “{protocol}” is in force.'),
  keepers: message<{ roles: string; article: string; materials: string }>(
    'Only {article} {roles} may take over {materials}.',
  ),
  twoPerson: message<{ materials: string; role: string }>(
    'Nobody hands over {materials} alone: another {role} has to confirm it.',
  ),
  dwell: message<{ materials: string; time: string }>('Nobody keeps {materials} for longer than {time}.'),
  allocation: message<{ materials: string; time: string; shares: string }>(
    'Any {materials} received within {time} is shared out: {shares}. Nobody else gets any.',
  ),
  share: message<{ recipient: string; share: string }>('{share} to {recipient}'),
  ration: message<{ amount: string; materials: string; time: string }>(
    'Within {time}, each member may take at most {amount} of {materials} to keep. What is borrowed or given back does not count. Lots measured another way can only be borrowed, unless they have a ration too.',
  ),
  closes: message<{ attempts: string; within: string; materials: string; lasting: string }>(
    'Whoever is refused {attempts} times within {within} gets no {materials} for {lasting}.',
  ),
  hands: message<{ materials: string; roles: string; article: string }>(
    'While a barrier keeps {materials} in, only {article} {roles} may take it over.',
  ),
  reporting: message<{ materials: string; time: string; report: string }>(
    'Whoever holds or gets {materials} reports every {time}: {report}.',
  ),
  exempt: message<{ parties: string }>('This does not apply to {parties}.'),
  overdue: 'Whoever is late with a report gets no more until they have filed it.',
  /** Sentences that describe the effects of measures, other than a protocol's clauses. */
  measure: {
    repeal: message<{ title: string }>('“{title}” is repealed, and no longer binds anybody.'),
    firstDay: message<{ day: string }>('The term begins on {day}.'),
    term: message<{ day: string }>('The term ends on {day}.'),
    expelMember: message<{ person: string }>('{person} is no longer a member.'),
    register: {
      external: message<{ party: string }>('{party} is registered as an outsider.'),
      carrier: message<{ party: string }>('{party} is registered as a carrier.'),
      facility: message<{ party: string }>('{party} is registered as one of our facilities.'),
    },
    ally: message<{ party: string }>('{party} becomes an ally.'),
    expelParty: message<{ party: string }>('{party} is expelled.'),
    barrier: message<{ until: string; materials: string; parties: string | undefined }>(
      'Until {until}, a barrier stops {hasParties, select, true {{parties}} other {anybody from outside}} from getting {materials}.',
    ),
    transit: {
      finish: 'Loads that a carrier already has may still be delivered.',
      return: 'Loads that a carrier already has must come back.',
    },
    lift: message<{ title: string | undefined }>(
      '{hasTitle, select, true {The barrier “{title}” is lifted.} other {A barrier is lifted.}}',
    ),
    rally: message<{ place: string; until: string; purpose: string }>(
      'Everybody is called to {place}, until {until}: {purpose}',
    ),
    ratifySuspension: message<{ protocol: string; until: string }>(
      'A clause of “{protocol}” stays suspended until {until}.',
    ),
    ratifyEmergency: message<{ title: string | undefined }>(
      'The emergency decision{hasTitle, select, true { “{title}”} other {}} stays in force.',
    ),
    replacesResolution: message<{ title: string | undefined }>(
      '{hasTitle, select, true {It replaces the resolution “{title}”.} other {It replaces an earlier resolution.}}',
    ),
    endsResolution: message<{ title: string | undefined }>(
      '{hasTitle, select, true {It ends the resolution “{title}”.} other {It ends an earlier resolution.}}',
    ),
    once: 'It is something to do once.',
    ends: message<{ day: string }>('It ends by itself on {day}.'),
  },
};
