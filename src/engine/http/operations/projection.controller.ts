// Makes the route of an operator's own projection. Its filters and rows are those that the file declares.
import { applyDecorators, Controller, Get, type Type as Class } from '@nestjs/common';
import { Transform, Type } from 'class-transformer';
import { IsBoolean, IsInt, IsString, Max, Min } from 'class-validator';
import { type OwnFile, OwnProjections, toOwnView } from '#engine/runtime/views';
import { defined, defineRejections, readsCommunity, type Viewer } from '#kernel';
import type { TemporalTable } from '#runtime';
import { Doc, Optional } from '#validation';
import { ForAccessKeys } from '../auth/access-keys.ts';
import { ForLinkedPersons } from '../auth/access.ts';
import { Viewing } from '../auth/caller.ts';
import { Answers, Describes, Rejects, rowOf } from '../openapi/describe.ts';
import { KeepsQueryAsWritten, lowerIds } from '../requests/id-case.ts';
import { Listing, Paging, Reading } from '../requests/reading.ts';
import { notFound, timeDependentAnswer } from '../responses/answer.ts';

export const PROJECTIONS_PATH = '/projections/';

const projectionRejections = defineRejections({
  RowsAreForMembers: [403, 'only members and auditors may read a projection', 'Ask a member for its figures.'],
  RowsHoldIds: [
    403,
    'a read key gets no rows or filters with ids, which could be people’s',
    'Use a member’s token, or leave the ids out of the projection’s rows and keys.',
  ],
  RowsNotUpdated: [503, 'this projection has stopped', 'Whoever runs the service sees why with `biolithic status`.'],
});

const ANY_ID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/i;
const BOOLEANS = new Map(Object.entries({ true: true, yes: true, false: false, no: false }));

const FILTER_RULES: Readonly<Record<string, () => PropertyDecorator[]>> = {
  text: () => [IsString()],
  integer: () => [Type(() => Number), IsInt(), Min(Number.MIN_SAFE_INTEGER), Max(Number.MAX_SAFE_INTEGER)],
  boolean: () => [Transform(({ value }) => BOOLEANS.get(value) ?? value), IsBoolean()],
};

type Where = Readonly<Record<string, string | number | boolean>>;

/** A column may hold ids or free text. What looks like an id in capitals is free text if a row has it that way. */
function lowerIdsUnlessStored(where: Where, hasRow: (where: Where) => boolean): Where {
  const filters = Object.entries(where).map(([column, value]) => {
    const lowered = typeof value === 'string' ? lowerIds(value) : value;
    return [column, lowered === value || hasRow({ [column]: value }) ? value : lowered];
  });
  return Object.fromEntries(filters);
}

export function createProjectionController(file: OwnFile): Class {
  const { name, query } = file;
  const view = toOwnView(file);
  const table = view.tables[query.table] as TemporalTable;
  const description = 'The operator has added this route with `--projection`. For members and auditors.';
  const rowName = `-${name}-projection-row`.replaceAll(/-(.)/g, (_, first: string) => first.toUpperCase());

  class Filter extends Paging {}
  for (const column of query.filters ?? []) {
    const rules = FILTER_RULES[table.columns[column]?.replace('?', '') ?? '']?.() ?? [];
    for (const decorate of [Doc(`Only rows with this \`${column}\`.`), Optional(), ...rules])
      decorate(Filter.prototype, column);
  }

  @Controller()
  class ProjectionController {
    constructor(private readonly projections: OwnProjections) {}

    @Get(PROJECTIONS_PATH + name)
    @KeepsQueryAsWritten()
    @ForLinkedPersons()
    @applyDecorators(...(query.readKeys ? [ForAccessKeys('read'), Rejects('RowsHoldIds')] : []))
    @Describes(`List the rows of the projection ${name}`, description)
    @Answers(rowName, rowOf(table, { key: 'The key that the projection gave this row.' }), 'page')
    @Rejects('RowsAreForMembers', 'RowsNotUpdated')
    async [name](@Reading() at: Reading, @Listing(Filter) filter: Paging, @Viewing() viewer: Viewer) {
      const { views } = this.projections.running.find((one) => one.file === file) ?? notFound('projection', name);
      const isKey = viewer.accessKey !== undefined;
      if (!isKey && !readsCommunity(viewer)) throw projectionRejections.RowsAreForMembers();
      const { cursor: after, limit, ...where } = filter;
      const { position, tables } = await views.read(view, at).finally(() => {
        if (views.status()[0]?.state === 'failed') throw projectionRejections.RowsNotUpdated();
      });
      const rows = tables[query.table] ?? notFound('table', query.table);
      const hasRow = (one: Where): boolean => rows.find({ where: one, limit: 1 }).rows.length > 0;
      const page = rows.find({ where: lowerIdsUnlessStored(defined(where), hasRow), ...defined({ after, limit }) });
      if (isKey && ANY_ID.test(JSON.stringify([where, page]))) throw projectionRejections.RowsHoldIds();
      // An edit changes the rows without a new event, so a position cannot tell that they are the same.
      return timeDependentAnswer(position, page);
    }
  }
  return ProjectionController;
}
