// What the package's types allow and refuse. .ci/package checks it in a copy of examples/nest-app.
import type { CommandBus, QueryBus } from '@nestjs/cqrs';
import { BiolithicModule, ForRoles, Read, type Refused } from 'biolithic';
import { CastBallot, RegisterParty } from 'biolithic/commands';
import type { SiphonAttempted } from 'biolithic/events';

export async function allowed(commands: CommandBus, queries: QueryBus, { data }: SiphonAttempted, as: string) {
  const { id } = await commands.execute(new RegisterParty({ kind: 'external', name: data.material }, { as }));
  const { name } = await queries.execute(new Read('/parties/{party}', { party: id, as, asOf: new Date() }));
  const { rows } = await queries.execute(new Read('/protocols'));
  return [name, ...rows.map(({ state }) => state)] satisfies string[];
}

export const statusOf = ({ problem }: Refused): number => problem.status;

export async function refused(queries: QueryBus, { data }: SiphonAttempted, as: string) {
  const { rows } = await queries.execute(new Read('/protocols'));
  return [
    // @ts-expect-error a property that the event lacks
    data.matrial,
    // @ts-expect-error a column that the rows lack
    rows[0].stat,
    // @ts-expect-error no such route
    new Read('/protocol'),
    // @ts-expect-error the path's parameter is missing
    new Read('/parties/{party}', { as }),
    // @ts-expect-error no such state
    new Read('/protocols', { state: 'asleep' }),
    // @ts-expect-error the path's parameter is missing
    new CastBallot({ choice: 'yes' }, { as }),
    // @ts-expect-error nobody sends it
    new RegisterParty({ kind: 'external', name: 'Meridian' }, {}),
    // @ts-expect-error no such role
    ForRoles('stewart'),
    // @ts-expect-error the port is the host's
    BiolithicModule.forRoot({ port: 80 }),
  ];
}
