// The two presets that founders choose between. Both differ from the API's defaults, which allow no emergency sessions.
import { FOUNDING_RULES } from '#community';
import type { RulesForm, Setting } from '../charter/settings.tsx';
import { USUAL_EMERGENCY } from '../charter/suggested-rules.ts';

/** The settings that founders can adjust on the founding form. The others can only be changed later, by a vote. */
const settings: readonly Setting[] = [
  'reading',
  'voting',
  'decision.ordinary.quorum',
  'canvass',
  'earlyClose',
  'roomVotes',
  'showOfHands',
  'enteredBallots',
  'privateDecisions',
];

/** The tick that lets the council decide, with either preset. */
export const WITH_COUNCIL = 'town.council';

export const PRESETS = [
  {
    name: 'small',
    settings,
    rules: {
      ...FOUNDING_RULES,
      reading: {},
      voting: { days: 3 },
      recovery: { days: 1 },
      earlyClose: true,
      roomVotes: true,
      showOfHands: true,
      enteredBallots: true,
      holds: true,
      privateDecisions: true,
      emergency: { ...USUAL_EMERGENCY, notice: { hours: 1 } },
    },
  },
  {
    name: 'town',
    settings,
    rules: {
      ...FOUNDING_RULES,
      canvass: { days: 2 },
      recovery: { days: 7 },
      holds: true,
      privateDecisions: true,
      emergency: USUAL_EMERGENCY,
    },
  },
] as const satisfies readonly RulesForm[];
