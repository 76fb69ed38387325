// The usual list in a card: each item has a title, a quiet line under it, and perhaps a button or a badge.
import type { ComponentChildren } from 'preact';

export const List = ({ children }: { readonly children: ComponentChildren }) => <ul class="list">{children}</ul>;

interface ItemProps {
  readonly title: ComponentChildren;
  readonly href?: string | undefined;
  readonly detail?: ComponentChildren;
  /** Shown at the right. */
  readonly children?: ComponentChildren;
}

export const ListItem = ({ title, href, detail, children }: ItemProps) => (
  <li>
    <div>
      {href === undefined ? title : <a href={href}>{title}</a>}
      {detail && <small>{detail}</small>}
    </div>
    {children}
  </li>
);

interface BadgeProps {
  /** Verdigris for what holds, lichen for what waits, dulse for what went wrong. Without one, it is grey. */
  readonly tone?: 'good' | 'due' | 'alarm' | undefined;
  readonly children: ComponentChildren;
}

/** A state in a word or two. */
export const Badge = ({ tone, children }: BadgeProps) => (
  <span class="badge" data-tone={tone}>
    {children}
  </span>
);
