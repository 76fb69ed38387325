import { useEffect, useRef } from 'preact/hooks';
import { watchHandover } from '#web/browser/foreseen.ts';

/** Names the rule that would refuse this handover. Give it the lot as its key. */
export function ForeseenRefusal({
  lot,
  fields,
}: {
  readonly lot: string;
  readonly fields: Readonly<Record<string, unknown>>;
}) {
  const notice = useRef<HTMLDivElement>(null);
  const changed = useRef<ReturnType<typeof watchHandover> | undefined>(undefined);
  useEffect(() => {
    if (notice.current) (changed.current ??= watchHandover(notice.current, `/lots/${lot}/handover`))(fields);
  });
  return <div role="status" ref={notice} />;
}
