// Moves the parameters and refusals that many routes repeat into the document's components. That halves the document,
// and the types that are generated from it.
import { isDeepStrictEqual } from 'node:util';
import { sharedParameterName, type Parameter } from './api-parameters.ts';
import { sharedNameOf } from './api-problems.ts';
import type { ServedApi } from './api-subset.ts';
import { withReadableUnions } from './api-unions.ts';
import type { ApiAnswer, OpenApi } from './openapi.ts';

const mapValues = <From, To>(record: Readonly<Record<string, From>>, map: (value: From, key: string) => To) =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value, key)]));

export function withSharedParts(api: OpenApi): ServedApi {
  const parameters: Record<string, Parameter> = {};
  const responses: Record<string, ApiAnswer> = { ...api.components.responses };

  function shareParameter(parameter: Parameter): object {
    const name = sharedParameterName(parameter);
    if (name === undefined) return parameter;
    parameters[name] = parameter;
    return { $ref: `#/components/parameters/${name}` };
  }

  function shareResponse(response: ApiAnswer, status: string): object {
    const name = sharedNameOf(status, response);
    if (name === undefined) return response;
    responses[name] ??= response;
    return isDeepStrictEqual(responses[name], response) ? { $ref: `#/components/responses/${name}` } : response;
  }

  const paths = mapValues(api.paths, (operations) =>
    mapValues(operations, (operation) => ({
      ...operation,
      parameters: operation.parameters.map(shareParameter),
      responses: mapValues(operation.responses, shareResponse),
    })),
  );
  const schemas = withReadableUnions(api.components.schemas);
  return { ...api, paths, components: { ...api.components, parameters, responses, schemas } };
}
