// Displays evidence files. One that cannot lose its GPS position has no link, unless the reader may have its original.
import { cannotBeCleaned, canStripMetadata, getsOriginal } from '#community';
import type { EvidenceRow } from '#defence/defence-log';
import type { Visit } from '../visit.ts';

interface Props {
  readonly visit: Visit;
  /**
   * Overrides the file's URL. Used where non-members may see the file, which they must fetch through a different route.
   */
  readonly pathOf?: (file: EvidenceRow) => string;
  /** Whether the reader judges the case that `pathOf` leads to. */
  readonly isJudge?: boolean | undefined;
}

const defaultEvidencePath = (file: EvidenceRow): string =>
  `/evidence/${file.key}${canStripMetadata(file) ? '/picture' : ''}`;

export function EvidenceLink({
  visit,
  file,
  text,
  isJudge,
  pathOf = defaultEvidencePath,
}: Props & { readonly file: EvidenceRow; readonly text: string }) {
  const isWithheld = cannotBeCleaned(file) && !isJudge && !getsOriginal(visit.viewer, [file.by]);
  if (!isWithheld) return <a href={pathOf(file)}>{text}</a>;
  return (
    <>
      {text} <span class="soft">{visit.words.defence.withheld}</span>
    </>
  );
}

interface ListProps extends Props {
  readonly files: readonly EvidenceRow[];
  /** True if the page already says who added the files, and when. */
  readonly isCredited?: boolean;
  /** True if the list is hidden on the screen. Not every browser would load lazy pictures for printing. */
  readonly isForPrint?: boolean;
}

export function EvidenceList({
  visit,
  files,
  isCredited,
  isForPrint,
  isJudge,
  pathOf = defaultEvidencePath,
}: ListProps) {
  const { words, say } = visit;
  const { defence } = words;
  const formatKilobytes = ({ size }: EvidenceRow): string => say.number(Math.max(1, Math.round(size / 1000)));
  return (
    <ul class="evidence">
      {files.map((file, n) => (
        <li>
          {canStripMetadata(file) && (
            <a href={pathOf(file)}>
              <img
                src={pathOf(file)}
                alt={defence.picture({ number: n + 1 })}
                loading={isForPrint ? 'eager' : 'lazy'}
              />
            </a>
          )}
          <EvidenceLink
            visit={visit}
            file={file}
            pathOf={pathOf}
            isJudge={isJudge}
            text={defence.file({ kind: file.mediaType.replace(/\/.*/, ''), kilobytes: formatKilobytes(file) })}
          />
          {!isCredited && (
            <span class="soft">
              {defence.filedBy({ name: visit.name(file.by), when: say.dayAndTime(file.filedAt) })}
            </span>
          )}
        </li>
      ))}
    </ul>
  );
}
