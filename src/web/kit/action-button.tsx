import type { ComponentChildren } from 'preact';
import { buttonClass, type ButtonStyle } from './button-link.tsx';
import { PostForm } from './form.tsx';

interface Props extends ButtonStyle {
  readonly action: string;
  /** Sent as hidden fields. */
  readonly values?: Readonly<Record<string, string | number>>;
  readonly onBehalfOf?: string | undefined;
  /** A CSS class for the form around the button. */
  readonly class?: string;
  readonly 'aria-label'?: string | undefined;
  readonly 'aria-describedby'?: string | undefined;
  readonly children: ComponentChildren;
}

/** A form with one button and nothing to fill in. */
export function ActionButton(props: Props) {
  const { action, values = {}, onBehalfOf, class: formClass, variant, wide, children, ...aria } = props;
  return (
    <PostForm action={action} onBehalfOf={onBehalfOf} class={formClass}>
      {Object.entries(values).map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <button class={buttonClass({ variant, wide })} {...aria}>
        {children}
      </button>
    </PostForm>
  );
}
