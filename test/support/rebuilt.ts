// Views as they lie in a data directory, compared row by row with what the product's own registry makes of the log beside them, or of another.
import { logFileIn } from '#event-log';
import * as registry from '#registry.ts';
import { verifyViews, type VerifiedView } from '#runtime';

/** Every view with the rows compared, and its first difference from a rebuild, if there is one. Also beside a running service. */
const comparedWithRebuild = (
  data: string,
  names?: readonly string[],
  logFile = logFileIn(data),
): Promise<readonly VerifiedView[]> =>
  verifyViews(
    {
      logFile,
      directory: data,
      registry: registry,
      registryUrl: new URL('../../src/registry.ts', import.meta.url).href,
    },
    names,
  );

/** What is wrong with the views; empty when all equal a rebuild. */
export const differingViews = async (data: string, names?: readonly string[], logFile?: string): Promise<string[]> =>
  (await comparedWithRebuild(data, names, logFile)).flatMap(({ view, problem }) =>
    problem === undefined ? [] : [`${view}: ${problem}`],
  );
