// Compares the views in a data directory, row by row, with views rebuilt from its log or from another log.
import { logFileIn } from '#event-log';
import * as registry from '#registry.ts';
import { verifyViews, type VerifiedView } from '#runtime';

/** Gives each view's number of compared rows and its first difference, if any. The service may be running. */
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

/** Lists the views that differ from a rebuild. */
export const differingViews = async (data: string, names?: readonly string[], logFile?: string): Promise<string[]> =>
  (await comparedWithRebuild(data, names, logFile)).flatMap(({ view, problem }) =>
    problem === undefined ? [] : [`${view}: ${problem}`],
  );
