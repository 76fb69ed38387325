// The response type of a protocol's or a barrier's figures.
import { flag, instant, listOf, objectOf, orNull, quantity, text, textOrNull } from '#http';
import { UNITS } from '#kernel';
import { amounts, materialCodes, period } from './dashboards.schemas.ts';
import type {
  CoveredGroup,
  MaterialAmounts,
  NamedPart,
  SinceFirstCovered,
  SinceTheVote,
  Whereabouts,
} from './since-the-vote.ts';

const whereabouts = objectOf<Whereabouts>({
  unit: { enum: UNITS, description: 'Kilograms, litres or pieces.' },
  whole: text(
    'The sum of the figures from `stockAtStart` to `otherGains`, without the two parts of `found`, and of those from `inStock` to `otherLosses`.',
  ),
  stockAtStart: amounts.stockAtStart,
  takenIn: amounts.takenIn,
  received: amounts.received,
  made: amounts.made,
  found: amounts.found,
  openingStock: amounts.openingStock,
  otherFinds: amounts.otherFinds,
  cameBack: textOrNull('What came back from thefts, beyond what was stolen in the period. Null if withheld.'),
  otherGains: textOrNull('What the withheld figures add to the stock, on balance. Null if none are withheld.'),
  inStock: amounts.inStock,
  passedOn: amounts.passedOn,
  disposed: amounts.disposed,
  used: amounts.used,
  lost: amounts.lost,
  stolen: amounts.stolen,
  otherLosses: textOrNull('What the withheld figures take from the stock, on balance. Null if none are withheld.'),
  rejects: textOrNull('What the runs that used it disposed of, also from their other inputs. Null if withheld.'),
  withMembers: textOrNull('What members hold now. Null for visitors, and once it has ended.'),
  withOutsiders: textOrNull('What outsiders hold now without owning it. Null like `withMembers`.'),
  withFacilities: textOrNull('What our facilities hold now, including any lots of outsiders. Null like `withMembers`.'),
  ofFormerMembers: textOrNull('What former members own now. It still counts as `inStock`. Null like `withMembers`.'),
  byName: orNull(
    listOf(
      objectOf<NamedPart>({
        partOf: { enum: ['withFacilities', 'ofFormerMembers'], description: 'The figure that it is a part of.' },
        id: text('The id of the facility or the person.'),
        amount: text('What it holds, or they own.'),
      }),
    ),
    'Those two figures in detail. Null like `withMembers`, and also for access keys.',
  ),
  leftAgainst: textOrNull('The part of `passedOn` that broke this protocol or barrier. Null for visitors.'),
  reported: textOrNull(
    'What has left according to reports that wait and to open matters. It still counts as `inStock`. Null for visitors.',
  ),
});

const byMaterial = listOf(
  objectOf<MaterialAmounts>({
    material: text('The material’s code.'),
    name: text('Its name.'),
    amounts: listOf(quantity(), 'One sum for each unit that has any.'),
  }),
);

const timeInForce = {
  ...period,
  since: instant('The moment on `from` at which it took effect. The figures count from then.'),
  until: orNull(instant(), 'The moment on `to` at which it ended, and the figures with it. Null while it is in force.'),
};

const group = objectOf<CoveredGroup>({
  ...timeInForce,
  materials: materialCodes('The materials that were covered from the same vote on, and for equally long.'),
  isDropped: flag('Whether an amendment dropped them. The period then ends on that day.'),
  totals: listOf(whereabouts, 'One row for each unit that has any figure.'),
  wait: orNull(
    objectOf<NonNullable<CoveredGroup['wait']>>({
      ...period,
      passedOn: listOf(quantity(), 'What went to outsiders. It is no breach of this vote.'),
    }),
    'From the day of the vote’s result until `since`. Null if that is no time at all.',
  ),
});

const sinceFirstCovered = objectOf<SinceFirstCovered>({
  ...timeInForce,
  totals: listOf(whereabouts, 'The sums of the groups that were not dropped, as on its page. One row for each unit.'),
  groups: listOf(group, 'The materials that it still covers come first.'),
  otherBreaches: orNull(byMaterial, 'What left against it but is in no group. Null for visitors.'),
  notCovered: {
    ...byMaterial,
    description:
      'The five materials added since it was proposed of which most went to outsiders before a vote covered them.',
  },
});

export const sinceTheVoteSchema = objectOf<SinceTheVote>({
  ...period,
  hasEnded: flag('Whether it is no longer in force. The period then ends on its last day.'),
  materials: materialCodes('The materials that it keeps here. Empty for a protocol without an `untouchable` clause.'),
  sinceFirstCovered: orNull(
    sinceFirstCovered,
    'The figures of its page, which no amendment restarts. Each material counts from when it was first covered without a gap. Null if withheld.',
  ),
});
