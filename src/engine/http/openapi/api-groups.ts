// Sorts routes into named groups, which are the OpenAPI document's tags.

export interface ApiGroup {
  readonly name: string;
  /** One sentence. */
  readonly description: string;
  /** Controllers and single operation ids, most used first. An operation id wins over its controller. */
  readonly members: readonly string[];
}

/** A route's group, and its rank there. undefined if no group lists the route or its controller. */
export function placeIn<Group extends ApiGroup>(
  groups: readonly Group[],
  operationId: string,
): { readonly group: Group; readonly rank: number } | undefined {
  for (const member of [operationId, operationId.replace(/\..*/, '')]) {
    const group = groups.find(({ members }) => members.includes(member));
    if (group) return { group, rank: group.members.indexOf(member) };
  }
  return undefined;
}

export function tagsOf(groups: readonly ApiGroup[], operationId: string): string[] {
  const place = placeIn(groups, operationId);
  return place ? [place.group.name] : [];
}
