// Finds typed texts that a visitor can read although no form would say so, because no `@PublicText` covers them.
import { plainToInstance } from 'class-transformer';
import { getMetadataStorage } from 'class-validator';
import type { ApiRoute } from '#engine/http/openapi/api-routes.ts';
import { publicWhenOf } from '#validation';
import type { Exchange } from '../support/contract.ts';
import { exportedTo } from '../support/published.ts';
import { quickRequest } from '../support/quick-request.ts';
import type { TestTown } from '../support/town.ts';

interface TypedText {
  readonly text: string;
  /** Such as `PlanGathering.title`. */
  readonly property: string;
  readonly isDeclared: boolean;
}

/** Free text has a limit on its length. */
const isFreeText = (owner: Function, property: string): boolean =>
  getMetadataStorage()
    .getTargetValidationMetadatas(owner, '', false, false)
    .some(({ propertyName, name }) => propertyName === property && (name === 'isLength' || name === 'maxLength'));

function* textsIn(value: unknown, isCovered = false): Generator<TypedText> {
  if (typeof value !== 'object' || value === null) return;
  const owner = value.constructor;
  for (const [name, inner] of Object.entries(value)) {
    const isDeclared = isCovered || publicWhenOf(owner, name) !== undefined;
    if (typeof inner !== 'string') yield* textsIn(inner, isDeclared);
    else if (isFreeText(owner, name)) yield { text: inner, property: `${owner.name}.${name}`, isDeclared };
  }
}

export class PublicTexts {
  /** The same words may be typed into a public field and into another. That proves nothing about the other. */
  private readonly declared = new Set<string>();
  private typed: TypedText[] = [];
  private readonly read = new Set<string>();
  private readonly routes: readonly ApiRoute[];

  constructor(routes: readonly ApiRoute[]) {
    this.routes = routes;
  }

  /** Notes a successful request to the route `METHOD path`. */
  saw(route: string, { method, url, body, headers }: Exchange): void {
    if (method === 'GET' && headers.get('content-type')?.startsWith('application/json')) this.read.add(url.href);
    const command = this.routes.find((one) => `${one.method.toUpperCase()} ${one.path}` === route)?.metadata.command;
    if (!command || body === undefined) return;
    for (const one of textsIn(plainToInstance(command, JSON.parse(body)))) {
      if (one.isDeclared) this.declared.add(one.text);
      else this.typed.push(one);
    }
  }

  /** Reads the log as a visitor, and everything that anybody has read since the last call. */
  async undeclaredIn(town: TestTown): Promise<string[]> {
    const typed = this.typed;
    const read = [...this.read];
    this.typed = [];
    this.read.clear();
    // A single lower-case word could be a code or a state.
    const suspects = typed.filter(({ text }) => !this.declared.has(text) && /[A-Z ]/.test(text));
    if (suspects.length === 0) return [];
    const answers = await Promise.all(
      read.filter((url) => url.startsWith(town.url)).map((url) => quickRequest(url, { method: 'GET', headers: {} })),
    );
    const shown = [await exportedTo(town, { token: undefined }), ...answers].map(({ text }) => text).join('\n');
    return suspects
      .filter(({ text }) => shown.includes(JSON.stringify(text)))
      .map(({ property, text }) => `${property}: ${text}`);
  }
}
