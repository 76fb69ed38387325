// The measures of `/series`: how each can be divided, who may see it, and where it is read from.
import { communityView, readCommunity } from '#community';
import {
  isTrade,
  ledgerView,
  MATERIAL_MEASURES,
  sumMaterials,
  sumTradeByParty,
  type FigureFilter,
  type MaterialMeasure,
} from '#custody';
import {
  countBlockedOffers,
  countSabotageReports,
  countSiphonAttempts,
  defenceLogView,
  type Clearance,
  type RefusalCount,
} from '#defence/defence-log';
import { countReportedAttempts, siphoningView } from '#defence/siphoning';
import { countVotes, protocolStatusView, type VoteCount } from '#governance';
import type { Period, Unit } from '#kernel';
import type { ReadView } from '#runtime';
import { PUBLIC_MEASURES } from './dashboard.ts';

export const DIMENSIONS = ['material', 'protocol', 'party'] as const;
export type Dimension = (typeof DIMENSIONS)[number];

export const MEASURES = [
  ...MATERIAL_MEASURES,
  'siphonAttempts',
  'blockedOffers',
  'reportedAttempts',
  'sabotageReports',
  'votes',
  'turnout',
] as const;
export type Measure = (typeof MEASURES)[number];

/** Part of one step's figure. A refusal can fall under several protocols. */
export interface Part extends Partial<Record<Dimension, readonly string[]>> {
  readonly amount: string;
  readonly unit?: Unit;
}

interface Definition {
  readonly dimensions: readonly Dimension[];
  readonly needs: keyof Clearance;
  /**
   * Each step's parts, or null for a rate of nothing. They name their party only if `byParty` is set. Only material
   * measures apply `filter`.
   */
  readonly read: (
    read: ReadView,
    steps: readonly Period[],
    byParty: boolean,
    filter: FigureFilter & Pick<Clearance, 'includes'>,
  ) => Promise<(Part[] | null)[]>;
}

/** The group of the blocked offers to members and facilities. */
export const COMMUNITY_GROUP = 'community';

/** Like `map`, but steps that share one list also share one result. A long series has many such steps. */
export function mapSteps<T, R>(steps: readonly T[], convert: (step: T) => R): R[] {
  const results = new Map([...new Set(steps)].map((step) => [step, convert(step)]));
  return steps.map((step) => results.get(step) as R);
}

export const isMaterialMeasure = (measure: Measure): measure is MaterialMeasure =>
  MATERIAL_MEASURES.some((one) => one === measure);

/** Rounded to four decimals. Null without votes. */
export const turnoutOf = ({ voted, eligible }: VoteCount): number | null =>
  eligible > 0 ? Math.round((voted / eligible) * 10_000) / 10_000 : null;

const materialMeasure = (measure: MaterialMeasure): Definition => ({
  dimensions: isTrade(measure) ? ['material', 'party'] : ['material'],
  needs: PUBLIC_MEASURES.some((one) => one === measure) ? 'totals' : 'outflows',
  async read(read, steps, byParty, filter) {
    const ledger = await read(ledgerView);
    if (byParty)
      return sumTradeByParty(ledger, measure, steps, filter).map((step) =>
        step.map(({ party, material, ...quantity }) => ({ party: [party], material: [material], ...quantity })),
      );
    return mapSteps(sumMaterials(ledger, steps, filter), (step) =>
      step.map((one) => ({ material: [one.material], amount: one[measure], unit: one.unit })),
    );
  },
});

const toPart = ({ party, material, rules, count }: RefusalCount): Part => ({
  party: [party || COMMUNITY_GROUP],
  material: [material],
  protocol: rules,
  amount: String(count),
});

const refusals = (count: typeof countSiphonAttempts): Definition => ({
  dimensions: DIMENSIONS,
  needs: 'totals',
  read: async (read, steps) => count(await read(defenceLogView), steps).map((step) => step.map(toPart)),
});

const undivided = (
  needs: keyof Clearance,
  count: (read: ReadView, steps: readonly Period[], includes: Clearance['includes']) => Promise<(number | null)[]>,
): Definition => ({
  dimensions: [],
  needs,
  read: async (read, steps, _, { includes }) =>
    (await count(read, steps, includes)).map((amount) => (amount === null ? null : [{ amount: String(amount) }])),
});

const ofVotes = (figure: (votes: VoteCount) => number | null): Definition =>
  undivided('decisions', async (read, steps, includes) => {
    const timeZone = readCommunity(await read(communityView))?.timeZone ?? 'UTC';
    return countVotes(await read(protocolStatusView), steps, timeZone, includes).map(figure);
  });

const COUNTS: Readonly<Record<Exclude<Measure, MaterialMeasure>, Definition>> = {
  siphonAttempts: refusals(countSiphonAttempts),
  blockedOffers: refusals(countBlockedOffers),
  reportedAttempts: undivided('everything', async (read, steps) =>
    countReportedAttempts(await read(siphoningView), steps),
  ),
  sabotageReports: undivided('everything', async (read, steps) =>
    countSabotageReports(await read(defenceLogView), steps),
  ),
  votes: ofVotes(({ votes }) => votes),
  turnout: ofVotes(turnoutOf),
};

export const definitionOf = (measure: Measure): Definition =>
  isMaterialMeasure(measure) ? materialMeasure(measure) : COUNTS[measure];
