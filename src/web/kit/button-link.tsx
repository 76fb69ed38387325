// The offline yard runs this in the browser, so it must not import server code.
import type { AnchorHTMLAttributes } from 'preact';

const CLASSES = { primary: 'btn', secondary: 'btn line', danger: 'btn danger', link: 'as-link' };

export interface ButtonStyle {
  /** Filled (the default), outlined, red for the alarm, or drawn like a link. */
  readonly variant?: keyof typeof CLASSES | undefined;
  /** Takes the full width. */
  readonly wide?: boolean | undefined;
}

export const buttonClass = ({ variant = 'primary', wide }: ButtonStyle): string =>
  wide ? `${CLASSES[variant]} wide` : CLASSES[variant];

type Props = Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'class' | 'href' | 'role'> & {
  readonly href: string;
  readonly variant?: 'primary' | 'secondary' | 'danger';
  readonly wide?: boolean;
  /** Added to the button's own classes. */
  readonly class?: string;
};

/** A link that looks like a button. To send a command, use `ActionButton`. */
export function ButtonLink({ variant, wide, class: extra, href, children, ...attributes }: Props) {
  const own = buttonClass({ variant, wide });
  return (
    <a class={extra ? `${own} ${extra}` : own} href={href} {...attributes}>
      {children}
    </a>
  );
}
