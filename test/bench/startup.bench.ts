// How soon a service is ready, with a million events behind it against an empty one.
// And its memory: while it builds all views at startup, after the load of the `votes` benchmark, and while it then rebuilds them.
import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { logFileIn } from '#event-log';
import { compared, interleaved, stated, type Bench } from './harness.ts';
import {
  filesIn,
  load,
  newDirectory,
  operatorToken,
  PEAK_MEMORY,
  rebuildBy,
  residentMB,
  startProduct,
  Voters,
} from './product.ts';
import { prepareStore, TOWN } from './stores.ts';
import { measureExampleStart } from './example-start.ts';

const sizeInMB = (files: readonly string[]): number => files.reduce((sum, file) => sum + statSync(file).size, 0) / 1e6;

export const bench: Bench = {
  name: 'startup',
  async run({ quick, keep }, emit) {
    await measureExampleStart(quick, emit);
    const rounds = quick ? 5 : 15;
    const empty = newDirectory();
    const large = await prepareStore('town', quick ? 100_000 : 1_000_000, keep);
    const views = join(large, 'views');
    emit(stated('startup/log-size', 'MB', sizeInMB([logFileIn(large)]), 1), 'Disk for the log');
    emit(stated('startup/views-size', 'MB', sizeInMB(filesIn(views)), 1), 'Disk for the views');
    rmSync(views, { recursive: true });
    const start = (data: string) => async (): Promise<number> => {
      const service = await startProduct(data);
      await service.stop();
      return service.readyAfter;
    };
    // A first start each, not counted: the empty log is made, the large one's views are built, compiled code is cached.
    await start(empty)();
    const building = await startProduct(large);
    emit(
      stated('startup/building-peak', 'MB', residentMB(building.pid, 'peak'), 1, PEAK_MEMORY),
      'Peak memory, building all views',
    );
    emit(stated('startup/building', 's', building.readyAfter / 1000, 1), 'Building all views');
    await building.stop();
    const times = await interleaved(rounds, { ours: start(large), theirs: start(empty) });
    const against = `the same on an empty log; here ${quick ? '100k' : '1M'} events`;
    emit(
      compared({ name: 'startup/ready', unit: 'ms', ...times, against, bound: ['at most', 1.1] }),
      'Starting on a long log, against an empty one',
    );

    const idle = await startProduct(empty);
    emit(stated('startup/empty-memory', 'MB', residentMB(idle.pid), 1));
    await idle.stop();

    const service = await startProduct(large);
    const voters = await Voters.of(large, TOWN.members);
    const loads = quick ? 3 : 12;
    for (let n = 0; n < loads; n += 1) await load(service.port, voters.next(quick ? 2_000 : 6_000), 200);
    emit(stated('startup/memory', 'MB', residentMB(service.pid), 1, ['at most', 315]), 'Memory after many votes');
    await rebuildBy(service.port, await operatorToken(large));
    emit(
      stated('startup/rebuilding-peak', 'MB', residentMB(service.pid, 'peak'), 1, PEAK_MEMORY),
      'Peak memory, rebuilding while serving',
    );
    await service.stop();
  },
};
