// Lists the reader's pending tasks, one per line.
import type { Task } from '#personal/my-page';
import { ButtonLink } from '#web/kit/button-link.tsx';

export type TaskLine = Pick<Task, 'title' | 'href' | 'action'>;

export const WaitingList = ({ waiting }: { readonly waiting: readonly TaskLine[] }) =>
  waiting.length === 0 ? null : (
    <ul class="waits">
      {waiting.map(({ title, href, action }) => (
        <li class="yours row">
          <span>{title}</span>
          <ButtonLink href={href}>{action}</ButtonLink>
        </li>
      ))}
    </ul>
  );
