// English texts of the wall and of embedded charts.
import { message, sentence } from '#messages';
import type { Outcome } from '../dashboards/texts.ts';

const wall = {
  title: 'Wall',
  year: sentence<{ outcome: Outcome; figure: string; amount: string; isYoung: boolean; received: string | undefined }>(
    'We {isYoung, select, true {have reclaimed <b>{amount}</b> so far} other {reclaimed <b>{amount}</b> in a year}}{hasReceived, select, true {{outcome, select, kept {,} keptWeight {,} other { and}} got <b>{received}</b> from outsiders} other {}}{outcome, select, kept { and kept <b>{figure}</b> here} keptWeight {, and kept <b>{figure}</b> of the weight here} moreLeft {, and <b>more went out than came in</b>} passedOn {, and passed on <b>{figure}</b> to outsiders} other {}}.',
  ),
  updated: message<{ time: string }>('Updated {time}'),
  /** The browser fills in `ago`, such as `5 minutes ago`. */
  stale: message<{ ago: string }>('No connection. These figures were last updated {ago}.'),
  revoked: 'This screen’s link has been revoked, so it needs a new one from a steward.',
  moreSabotage: message<{ count: number }>(
    '<capital><spelled>{count}</spelled></capital> more {count, plural, =1 {incident is} other {incidents are}} open.',
  ),
  emergency: sentence<{ title: string; when: string }>(
    '<b>Emergency decision.</b> “{title}” ends {when}, unless a vote ratifies it.',
  ),
  votes: 'Open votes',
  closes: message<{ when: string }>('Closes {when}.'),
  voted: message<{ voted: string; roll: string }>('{voted} of {roll} voted'),
  moreOpen: message<{ count: number }>('{count} more {count, plural, =1 {is} other {are}} open'),
  inForce: 'In force',
  broken: message<{ breaches: string; days: number; count: number }>(
    'In {days} days: {breaches}{count, plural, =0 {} =1 {, 1 refusal} other {, {count} refusals}}',
  ),
  kept: message<{ parts: string; days: number }>('Refused in {days} days: {parts}'),
  moreInForce: message<{ count: number }>('{count} more {count, plural, =1 {is} other {are}} in force'),
  material: 'Material',
  stocks: 'Largest stocks',
  takePart: 'Take part',
  scan: 'Scan the code to learn about us.',
};

const embeds = {
  totalsWithheld: message<{ name: string }>('The charter of {name} keeps these figures for its members.'),
  partlyWithheld: message<{ withheld: 'decisions' | 'totals' | 'both' }>(
    'Under the charter, only members see {withheld, select, decisions {proposals and votes} totals {what the protocols refused} other {proposals, votes and what the protocols refused}}.',
  ),
  noProtocols: 'No protocol was in force in this period.',
  nothingMoved: 'No weighed material came in or went out in this period.',
};

export const displays = { wall, embeds };
