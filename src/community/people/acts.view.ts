// A view of every action that a person took, or that was taken on their behalf, in log order.
import { instantOf, isUuid } from '#kernel';
import { facts, view } from '#runtime';
import type { PersonEvent } from '../directory/person.ts';

export const actsView = view<PersonEvent>()({
  name: 'acts',
  version: 1,
  tables: {
    act: facts(
      {
        /**
         * The person whose list this row appears in. Normally this is the actor. If somebody mints a token for another
         * person, that person gets a row too.
         */
        person: 'text',
        actor: 'text',
        onBehalfOf: 'text?',
        /** The event's type. */
        what: 'text',
        stream: 'text',
        at: 'instant',
      },
      [['person']],
    ),
  },
  project: {
    '*'({ actor, onBehalfOf = null, type, stream, time, data }, rows) {
      // Skip events caused by the service itself or by the operator, and those that only repeat a council's record.
      if (isUuid(actor) && !('atTable' in (data as object)))
        rows.act.add({ person: actor, actor, onBehalfOf, what: type, stream, at: instantOf(time) });
    },
    TokenMinted({ actor, onBehalfOf = null, type, stream, time, data: { person } }, rows) {
      if (actor !== person) rows.act.add({ person, actor, onBehalfOf, what: type, stream, at: instantOf(time) });
    },
  },
});
