// The API route that explains a recorded refusal.
import { Controller, Get } from '@nestjs/common';
import type { Viewer } from '#kernel';
import { attemptIdOfStream, custodyRejections, type DecidingBarrier } from '#custody';
import { defenceLogView } from './index.ts';
import { protocolStatusView } from '#governance';
import {
  answer,
  Answers,
  Describes,
  ForLinkedPersons,
  logPosition,
  LogReader,
  notFound,
  objectOf,
  PathId,
  Reading,
  text,
  uuid,
  Viewing,
  Views,
  orNull,
} from '#http';
import { explainRefusal, findRecordedRefusal, type ExplainedRefusal, type ExplainedClause } from './refusal.ts';
import { findReportOfOffer } from './defence-log.queries.ts';

const clause = objectOf<ExplainedClause>({
  protocol: text(),
  clause: text(),
  words: text(),
  proposal: uuid('Id of the proposal that enacted the clause.'),
  needed: {
    type: 'array',
    items: text(),
    description: 'Conditions under which the clause would have allowed it. Any one is enough.',
  },
});
const refusal = objectOf<
  ExplainedRefusal & { readonly name: string; readonly rule: string; readonly breach: string | null }
>({
  attempt: uuid(),
  position: logPosition('The refusal’s position in the log.'),
  at: { type: 'string', format: 'date-time', description: 'When it was refused.' },
  party: uuid('Id of the party that was refused.'),
  lot: {
    ...uuid(),
    type: ['string', 'null'],
    description: 'The lot’s id; null for a request for an amount of a material.',
  },
  material: text(),
  passes: {
    type: ['string', 'null'],
    enum: ['custody', 'ownership-and-custody', null],
    description: 'Whether the recipient would have got only custody, or ownership too.',
  },
  name: text('The refusal’s name, for programs to match on.'),
  rule: text('The rule behind the refusal.'),
  breach: orNull(uuid(), 'Id of the report which says that it left all the same. It then counts as no refusal.'),
  charterRevision: logPosition('The charter revision in force at the time.'),
  clauses: { type: 'array', items: clause, description: 'Every clause that denied it.' },
  barriers: {
    type: 'array',
    items: objectOf<DecidingBarrier>({
      barrier: uuid('Id of the barrier that applied.'),
      words: text(),
    }),
    description: 'Every barrier that blocked it.',
  },
});

@Controller('refusals')
export class RefusalController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
  ) {}

  @Get(':refusal')
  @ForLinkedPersons()
  @Describes(
    'Find out why a request or offer was refused',
    'Gives the rule, the clauses as they stood, and the conditions under which they would have allowed it. Pass ' +
      'the `position` that came with the refusal. For members and the party concerned.',
  )
  @Answers('RecordedRefusal', refusal)
  async why(
    @PathId('refusal', 'The refusal’s log position, or the attempt’s id.') asked: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
  ) {
    const read = await this.views.read(defenceLogView, at);
    const found =
      findRecordedRefusal(read.tables, viewer, this.findAttemptIdAtPosition(asked) ?? asked) ??
      notFound('refusal', asked);
    const before = await this.views.read(protocolStatusView, { asOf: found.position - 1, waitFor: found.position - 1 });
    const { name, rule } = custodyRejections[found.clauses.length > 0 ? 'DeniedByProtocol' : 'DeniedByBarrier']();
    const breach = findReportOfOffer(read.tables, found.attempt) ?? null;
    return answer(read.position, { ...explainRefusal(found, before.tables), name, rule, breach });
  }

  /** If given a log position, returns the id of the attempt recorded there. */
  private findAttemptIdAtPosition(asked: string): string | undefined {
    if (!/^[1-9][0-9]{0,14}$/.test(asked)) return undefined;
    const [event] = this.log.readAll(Number(asked) - 1, 1);
    return event && attemptIdOfStream(event.stream);
  }
}
