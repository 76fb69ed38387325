// Why a rule refused something, and what the reader can do. The offline yard runs this in the browser, so it must not
// import server code.
import type { ComponentChildren } from 'preact';

interface Line {
  readonly text: string;
  readonly href?: string;
}

/** In the reader's language. */
export interface Grounds {
  readonly title: string;
  readonly barriers: readonly string[];
  readonly rules: readonly {
    readonly heading: string;
    readonly says: readonly string[];
    readonly links: readonly Line[];
  }[];
  readonly next: { readonly title: string; readonly lead: string | undefined; readonly ways: readonly Line[] };
  /** Says who can see the refusal, if it was recorded. */
  readonly onRecord: string | undefined;
}

interface Props {
  readonly grounds: Grounds;
  /** A picture of each rule's vote. */
  readonly votes?: readonly ComponentChildren[];
  /** What a keeper can do if the material has left all the same. */
  readonly children?: ComponentChildren;
}

const renderLine = ({ text, href }: Line) => (href ? <a href={href}>{text}</a> : text);

export const RefusalGrounds = ({ grounds: { title, barriers, rules, next, onRecord }, votes, children }: Props) => (
  <>
    <h2>{title}</h2>
    {barriers.map((text) => (
      <p>{text}</p>
    ))}
    {rules.map(({ heading, says, links }, index) => (
      <div class="rule">
        <h3>{heading}</h3>
        {says.map((text) => (
          <p>{text}</p>
        ))}
        {votes?.[index]}
        <p>{links.map((link, at) => [at > 0 && ' · ', renderLine(link)])}</p>
      </div>
    ))}
    <h3>{next.title}</h3>
    {next.lead && <p>{next.lead}</p>}
    <ul>
      {next.ways.map((way) => (
        <li>{renderLine(way)}</li>
      ))}
    </ul>
    {children}
    {onRecord && <p class="soft">{onRecord}</p>}
  </>
);
