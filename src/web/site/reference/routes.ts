// Turns the document's operations into what a group's page shows. What many routes share is set apart.
import {
  COMMON_REFUSALS,
  placeIn,
  sharedParameterName,
  type ApiAnswer,
  type OpenApi,
  type Operation,
  type Schema,
} from '#engine/http/openapi';
import { API_GROUPS, type Group } from '#reference';
import { partsOf, unfold, type Types } from './schemas.ts';

export type Parameter = Operation['parameters'][number];

export interface Body {
  readonly mediaType: string;
  readonly schema: Schema;
}

export interface Route {
  readonly id: string;
  readonly group: Group;
  readonly href: string;
  /** In capitals. */
  readonly method: string;
  readonly path: string;
  readonly summary: string;
  readonly description: string;
  readonly parameters: readonly Parameter[];
  readonly sharedParameters: readonly Parameter[];
  readonly bodies: readonly Body[];
  readonly responses: readonly (Body & { readonly status: string; readonly description: string })[];
  readonly headers: NonNullable<ApiAnswer['headers']>;
  /** The names of the refusals that not every route can give. */
  readonly refusals: readonly string[];
  /** The refusals whose `details` have a schema, each with that schema. */
  readonly refusalDetails: readonly (readonly [string, Schema])[];
}

/** The shared parameters, by their section on the page of what routes share. */
export const PARAMETER_SECTIONS = {
  commands: ['Idempotency-Key', 'If-Match', 'Biolithic-On-Behalf-Of', 'Biolithic-Dry-Run'],
  reads: ['asOf', 'waitFor', 'If-None-Match'],
};

/** What else that page explains. */
export const SHARED_TOPICS = [
  {
    id: 'pagination',
    title: 'Pagination',
    text: 'A list has `rows`. If there are more, it also has `next`: pass that as `cursor` to get them. `limit` sets the size of a page.',
  },
  {
    id: 'spreadsheets',
    title: 'CSV and Excel spreadsheets',
    text: 'Add `.csv` or `.xlsx` to the path of a list that has `rows`, or of the figures, to get up to 100,000 rows in one file. Other routes refuse these endings.',
  },
];

const PROBLEM = 'application/problem+json';

const isShared = (parameter: Parameter): boolean => sharedParameterName(parameter) !== undefined;

/** The routes that have a group, in the order of their pages. */
export function listRoutes(paths: OpenApi['paths'], types: Types): Route[] {
  const placed = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) => {
      const place = placeIn(API_GROUPS, operation.operationId);
      return place ? { ...place, route: toRoute(method, path, operation, place.group, types) } : [];
    }),
  );
  return placed
    .toSorted((a, b) => API_GROUPS.indexOf(a.group) - API_GROUPS.indexOf(b.group) || a.rank - b.rank)
    .map(({ route }) => route);
}

function toRoute(method: string, path: string, operation: Operation, group: Group, types: Types): Route {
  const { operationId: id, summary = '', description, parameters, requestBody, responses } = operation;
  const bodiesIn = (content: ApiAnswer['content'] = {}): Body[] =>
    Object.entries(content)
      .filter(([mediaType]) => mediaType !== PROBLEM)
      .map(([mediaType, { schema }]) => ({ mediaType, schema: unfold(schema, types) }));
  const problems = Object.values(responses)
    .flatMap(({ content }) => (content?.[PROBLEM] ? [content[PROBLEM].schema] : []))
    .flatMap(partsOf);
  return {
    id,
    group,
    href: `/docs/${group.page}#${id}`,
    method: method.toUpperCase(),
    path,
    summary,
    description,
    parameters: parameters.filter((one) => !isShared(one)),
    sharedParameters: parameters.filter(isShared),
    bodies: bodiesIn(requestBody?.content),
    responses: Object.entries(responses).flatMap(([status, answer]) =>
      bodiesIn(answer.content).map((body) => ({ ...body, status, description: answer.description })),
    ),
    headers: Object.fromEntries(Object.values(responses).flatMap(({ headers = {} }) => Object.entries(headers))),
    refusals: [...new Set(problems.flatMap(refusalNamesIn))].filter((name) => !COMMON_REFUSALS.has(name)),
    refusalDetails: problems.flatMap((problem) => {
      const details = problem.properties?.['details'];
      return details ? refusalNamesIn(problem).map((name) => [name, details] as const) : [];
    }),
  };
}

const refusalNamesIn = ({ properties }: Schema): string[] => (properties?.['name']?.enum ?? []).map(String);

/** Every schema that a route's entry shows. */
export const schemasOf = ({ parameters, bodies, responses }: Route): Schema[] =>
  [...parameters, ...bodies, ...responses].map(({ schema }) => schema);
