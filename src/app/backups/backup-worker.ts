// Makes the nightly backup in a process of its own, which yields to the service and returns all its memory.
import { constants, setPriority } from 'node:os';
import { errorMessageOf } from '#kernel';
import { backUpForTheNight, type NightlyJob } from './nightly-backup.ts';

setPriority(constants.priority.PRIORITY_LOW);
try {
  const problems = await backUpForTheNight(JSON.parse(process.argv[2] ?? '') as NightlyJob);
  process.stdout.write(problems.join('\n'));
} catch (error) {
  process.stderr.write(errorMessageOf(error));
  process.exitCode = 1;
}
