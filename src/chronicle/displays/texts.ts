// English texts of the wall and of embedded charts.
export const displays = {};
