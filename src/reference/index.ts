// What the web app's pages at /docs need, besides the OpenAPI document.
export { API_GROUPS, GROUPS_BY_HEADING, type Group } from './groups.ts';
