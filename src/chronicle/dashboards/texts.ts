// English texts of the dashboard.
export const dashboards = {};
