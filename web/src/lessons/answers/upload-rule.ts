/** What students must know before they upload more than one file. */
export const UPLOAD_RULE =
  'Upload only your final file, and remove earlier uploads if you can. If two uploads answer a choice, number, puzzle, prediction, bug hunt, “What if?” question or case of “You are the replica” differently, the worse answer counts, unless your teacher counts only the latest.';
