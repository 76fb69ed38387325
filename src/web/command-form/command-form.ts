// Derives a form, with its page and its route, from a command class.
import { Body, Controller, Req, type Type } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { FastifyRequest } from 'fastify';
import type { VNode } from 'preact';
import {
  Acting,
  Commands,
  edgeRejections,
  ForLinkedPersons,
  SeeOther,
  submittedFieldsOf,
  toValidatedCommand,
  type Acknowledgement,
  type Html,
} from '#http';
import { Forms } from '../forms.ts';
import type { Named } from '../kit/members.ts';
import type { SignInNeed } from '../kit/without-sign-in.tsx';
import { Pages } from '../pages.ts';
import { Form, Page, Visiting } from '../routing.ts';
import type { Visit, Words } from '../visit.ts';
import { wordsIn } from '#web/site/words.ts';
import {
  deriveFormFields,
  SEARCH_BUTTON,
  isSearching,
  readFields,
  searchTermOf,
  type FieldText,
  type FieldKind,
  type TypedValues,
} from './fields.tsx';
import {
  CONFIRMED,
  FormPage,
  type FormText,
  HIDDEN,
  isPreviewing,
  isShownAgain,
  PREVIEW_BUTTON,
  type Subject,
  type Meaning,
} from './form.page.tsx';

type PathParams<P> = P extends `${string}:${infer Name}/${infer Rest}`
  ? Name | PathParams<Rest>
  : P extends `${string}:${infer Name}`
    ? Name
    : never;

/** The texts that a field needs. An enum also needs a label for each option. */
type TextFor<V> = [V] extends [readonly (infer Item)[]]
  ? TextFor<Item>
  : [V] extends [string]
    ? string extends V
      ? FieldText
      : FieldText & { readonly options: Record<V, string> }
    : FieldText;

/** Lists a field's options with their names. `searchMembers` is an example. */
type Picker<S> = (
  visit: Visit,
  search: string | undefined,
  subject: S,
  providers: ModuleRef,
) => readonly Named[] | Promise<readonly Named[]>;

interface FormSpec<C, P extends string, S, H> {
  /** The route. Its parameters become properties of the command. */
  readonly path: P;
  /** Loads the thing that the form acts on, such as a proposal. Throws a rejection if the reader may not see it. */
  readonly subject: (visit: Visit) => S | Promise<S>;
  /**
   * Properties that the page supplies, such as the `textRevision` that the reader saw.
   * A test posts that one as `hidden.textRevision:number`.
   */
  readonly hidden?: (subject: S, visit: Visit) => H;
  /** The form's texts. Every property that is not hidden or in the path needs a label, or the form does not compile. */
  readonly text: (
    words: Words,
    subject?: NoInfer<S>,
  ) => FormText<{ readonly [K in Exclude<keyof C, PathParams<P> | keyof H>]: TextFor<NonNullable<C[K]>> }>;
  /** Option lists for id fields, and for choices that depend on the subject. */
  readonly pickers?: { readonly [K in keyof C]?: Picker<S> };
  /** Set if a picker leaves out the members without a sign-in. The form then says why. */
  readonly needsSignIn?: SignInNeed;
  /** Field kinds for properties that are lists of objects. Create them with `objectListKind`. */
  readonly lists?: { readonly [K in keyof C]?: FieldKind };
  readonly initial?: (subject: S, visit: Visit) => Partial<C>;
  /** Use instead of `initial` if the form edits existing values. The form then detects concurrent changes. */
  readonly saved?: (subject: S) => Partial<C>;
  /** If the texts and numbers sent are the `saved` ones, go back to the subject without running the command. */
  readonly skipsUnchanged?: true;
  /**
   * Valid sample values, used for a dry run before the form is shown. If the decider refuses even these, the page
   * explains why instead of showing the form. A form without fields needs no sample.
   */
  readonly sample?: (subject: S, visit: Visit) => Omit<C, PathParams<P> | keyof H>;
  /**
   * Builds the command to send, if it has nested or derived properties. The form's class then only describes the
   * fields.
   */
  readonly sends?: (filled: C, subject: S) => object;
  /** A second command that saves the user a step. The form succeeds even if that one is refused. */
  readonly sequel?: (filled: C, subject: S) => object | undefined;
  /** A check that only the page makes, such as whether a name is free. It refuses by throwing a rejection. */
  readonly check?: (filled: C, subject: S, visit: Visit) => Promise<void>;
  /** Renders what the command would publish. The form then has a button that shows this above it. */
  readonly preview?: (filled: C, subject: S, visit: Visit, providers: ModuleRef) => Promise<VNode>;
  /** Says what the filled form means. It takes effect only once the sender has read that, if there is anything to say. */
  readonly meaning?: (filled: C, subject: S, visit: Visit) => Meaning | undefined;
  /** Where to go afterwards. By default, back to the subject. */
  readonly next?: (command: C, done: Acknowledgement) => string;
}

async function loadPickerOptions<S>(
  pickers: Readonly<Record<string, Picker<S>>>,
  visit: Visit,
  subject: S,
  providers: ModuleRef,
): Promise<Record<string, readonly Named[]>> {
  const lists = Object.entries(pickers).map(
    async ([name, picker]) => [name, await picker(visit, searchTermOf(visit, name), subject, providers)] as const,
  );
  return Object.fromEntries(await Promise.all(lists));
}

/** A search or a preview is not an error, but rejecting it shows the form again with all of the user's input. */
const showAgain = () => edgeRejections.MalformedRequest({ problems: [] });

/** Browsers send line breaks as CRLF, however they were stored. */
const normalise = (value: unknown): unknown =>
  typeof value === 'string' ? value.replaceAll('\r\n', '\n').trim() : value;

const isUnchanged = (fields: readonly { readonly name: string }[], filled: object, saved: object): boolean =>
  fields.every(({ name }) => normalise(Reflect.get(filled, name)) === normalise(Reflect.get(saved, name)));

/**
 * Creates a controller that shows a command's form and runs the command. The form bypasses the API controller, so use
 * this only if the API route is `@ForLinkedPersons()` and does nothing but run the command.
 */
export function commandForm<
  C extends object,
  P extends string,
  S extends Subject,
  H extends Partial<Record<keyof C, unknown>> = object,
>(command: new () => C, spec: FormSpec<NoInfer<C>, P, S, H>): Type {
  const { pickers = {}, needsSignIn, sends = (filled: C): object => filled } = spec;
  const fields = deriveFormFields(
    command,
    Object.keys(spec.text(wordsIn('en')).fields),
    Object.keys(pickers),
    spec.lists,
  );

  const readCommand = (visit: Visit, typed: TypedValues, hidden: object | undefined): Promise<C> =>
    toValidatedCommand(command, { ...hidden, ...readFields(fields, typed, visit), ...visit.params });

  @Controller(spec.path)
  class FormController {
    constructor(
      private readonly commands: Commands,
      private readonly forms: Forms,
      private readonly pages: Pages,
      private readonly providers: ModuleRef,
    ) {}

    @Page('')
    async show(@Visiting() visit: Visit): Promise<Html | SeeOther> {
      const { person } = visit.viewer;
      if (person === undefined) return new SeeOther(visit.signInPath);
      const subject = await spec.subject(visit);
      if (visit.isPast) return new SeeOther(visit.to(subject.href));
      const hidden = spec.hidden?.(subject, visit) ?? {};
      const sample = fields.length === 0 ? {} : spec.sample?.(subject, visit);
      // Skip the dry run for a rejected form. It must be shown again, so that the user's input is not lost.
      const tried = sample && !visit.refused && Object.assign(new command(), sample, hidden, visit.params);
      const obstacle = tried ? await this.commands.previewRejection(sends(tried, subject), person) : undefined;
      const text = spec.text(visit.words, subject) as FormText;
      const saved = spec.saved?.(subject);
      const initial = saved ?? spec.initial?.(subject, visit) ?? {};
      const picked = obstacle ? {} : await loadPickerOptions(pickers, visit, subject, this.providers);
      const preview = isPreviewing(visit)
        ? await spec.preview?.(await readCommand(visit, visit.refused.typed, hidden), subject, visit, this.providers)
        : undefined;
      const meaning =
        spec.meaning && !preview && isShownAgain(visit)
          ? spec.meaning(await readCommand(visit, visit.refused.typed, hidden), subject, visit)
          : undefined;
      const shown = { visit, subject, text, fields, initial, saved, hidden, picked, obstacle, needsSignIn };
      const main = FormPage({ ...shown, meaning, preview, hasPreview: spec.preview !== undefined });
      return this.pages.show(visit, {
        title: text.title,
        main,
        ...((isSearching(visit) || preview || meaning) && { status: 200 }),
        ...(obstacle && { status: obstacle.status }),
      });
    }

    @Form('', 'show')
    @ForLinkedPersons()
    async submit(
      @Visiting() visit: Visit,
      @Req() request: FastifyRequest,
      @Body(HIDDEN) hidden: object | undefined,
      @Acting() acting: Acting,
    ): Promise<SeeOther> {
      const subject = await spec.subject(visit);
      const typed = new Map(submittedFieldsOf(request));
      if (typed.has(SEARCH_BUTTON)) throw showAgain();
      const filled = await readCommand(visit, typed, hidden);
      const meaning = spec.meaning?.(filled, subject, visit);
      const isUnconfirmed = meaning !== undefined && typed.get(CONFIRMED) !== [meaning].flat().join(' ');
      if (typed.has(PREVIEW_BUTTON) || isUnconfirmed)
        throw (await this.commands.previewRejection(sends(filled, subject), acting.actor)) ?? showAgain();
      if (!this.forms.isRepeat(acting)) await spec.check?.(filled, subject, visit);
      const targetFor = (done: Acknowledgement): string => spec.next?.(filled, done) ?? subject.href;
      const [saved, sequel] = [spec.saved?.(subject), spec.sequel?.(filled, subject)];
      if (saved && spec.skipsUnchanged && isUnchanged(fields, filled, saved)) return new SeeOther(subject.href);
      if (saved) return this.forms.edit(sends(filled, subject), acting, targetFor, { visit, saved });
      if (sequel) return this.forms.carryOutWith(sends(filled, subject), sequel, acting, targetFor);
      return this.forms.carryOut(sends(filled, subject), acting, targetFor);
    }
  }
  return Object.defineProperty(FormController, 'name', { value: `${command.name}Form` });
}
