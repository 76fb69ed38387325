// The route for what we have.
import { Controller, Get } from '@nestjs/common';
import {
  answer,
  Answers,
  Describes,
  edgeRejections,
  ForAccessKeys,
  ForLinkedPersons,
  Listing,
  objectOf,
  quantity,
  Reading,
  runInSteps,
  text,
  Viewing,
  Views,
} from '#http';
import { withMembersSight, type Viewer } from '#kernel';
import { sumBalances, type Balance } from '../material-custody/balances.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { LotQuery } from './lot.schemas.ts';

const BALANCE = objectOf<Balance>({
  material: text(),
  quantity: quantity('The total, in kilograms, litres or pieces.'),
  lots: { type: 'integer', minimum: 1, description: 'The number of lots in the total.' },
});

/** A read key gets a member's totals. The other filters would tell it who has the material, and where. */
function assertOnlyByMaterial(filter: LotQuery): void {
  const problems = Object.entries(filter)
    .filter(([property, value]) => property !== 'material' && value !== undefined)
    .map(([property]) => ({ property, problem: 'a read key can filter only by material' }));
  if (problems.length > 0) throw edgeRejections.MalformedRequest({ problems });
}

@Controller('balances')
export class BalanceController {
  constructor(private readonly views: Views) {}

  @Get()
  @ForLinkedPersons()
  @ForAccessKeys('read')
  @Describes(
    'Get our stock of each material',
    'What outside parties own, such as lots that we have sold, counts only with `owner` or `custodian`. Non-members ' +
      'get the totals of the lots they own, hold or are offered. Kilograms come first, then litres and pieces, which ' +
      'are never converted. A read key can filter only by `material`.',
  )
  @Answers('Balance', BALANCE, 'page')
  async all(@Reading() at: Reading, @Listing(LotQuery) filter: LotQuery, @Viewing() viewer: Viewer) {
    if (viewer.accessKey) assertOnlyByMaterial(filter);
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const { balanced, unbalanced } = await runInSteps(sumBalances(tables, withMembersSight(viewer), filter));
    return answer(position, { rows: [...balanced, ...unbalanced] });
  }
}
