/** Reads the names that learning platforms give to the files and folders in an export. */
import { isZipName } from '../../files/decoded';
import { idsIn, keyOfName, type Person } from './names';

/** The name is empty if the export leaves it out. */
export interface Upload extends Person {
  /** The platform's number or username for the student. */
  id: string;
  /** Set if `id` is the school's own student ID instead. */
  hasSchoolId?: true;
  /** The same for all uploads of one student. */
  key: string;
  /** Higher for a later upload, if the export tells. */
  order?: number | undefined;
  /** Set if the platform has marked the upload as late. */
  isLate?: true;
  /** False for a pattern that people also use for their own files, such as `ds_3700_5_all.zip`. */
  isCertain: boolean;
  /** The path under which the platform imports this student's feedback from a zip, if it can. */
  feedbackPath?: string;
}

const uploadBy = (id: string, name = ''): Upload => ({ id, key: id, ids: [id], name, isCertain: true });

/** Some schools put a student's ID before the name, as in `z7000001_Ann Lee` or `A007_Bo_Ng`. */
function personIn(text: string): Person {
  const [, id, name] = /^([^\s_]*\d{3}[^\s_]*)_(\p{L}.*)$/u.exec(text) ?? [];
  if (id === undefined) return { name: text, ids: [] };
  return { name: name!.replaceAll('_', ' '), ids: [keyOfName(id)] };
}

/** A folder, or the start of a file's name (Moodle's mod/assign/classes/downloader.php). The default group has no number. */
const MOODLE = /^(.*?)(?:_(\d+))?_assignsubmission_/;

/**
 * The importer reads the participant and the plugin from the download's own prefix. Before Moodle 4.1, it also needs the
 * underscore that ended a folder's name then (mod/assign/feedback/file/importziplib.php).
 */
function moodleFeedbackPath(file: string): string {
  const [prefix] = /^.*?_assignsubmission_[^_]*_?/.exec(file)!;
  const isFolder = prefix === file;
  return isFolder ? `${prefix}/feedback.html` : `${prefix}feedback.html`;
}

/** The importer ignores the name before the number. */
export const moodlePathOfParticipant = (number: string): string =>
  moodleFeedbackPath(`Participant_${number}_assignsubmission_file_`);

export function moodleUpload(file: string): Upload | null {
  const [, prefix, number] = MOODLE.exec(file) ?? [];
  if (prefix === undefined) return null;

  // Moodle itself removes the underscores from a student's or a group's name.
  const { name, ids } = personIn(prefix);
  const id = number ?? ids[0] ?? prefix;
  return {
    ...uploadBy(id, name === 'Participant' ? '' : name),
    // Stored marks name an uploader by this key.
    key: number ?? prefix,
    ids: [...new Set([id, ...ids])],
    feedbackPath: moodleFeedbackPath(file),
    ...(number === undefined && ids.length > 0 && { hasSchoolId: true }),
  };
}

/** `leeann_LATE_101_9001_week-5.zip`: name, user, attachment (Canvas's lib/content_zipper.rb). */
const CANVAS = /^([\p{L}\p{M}\p{N}_-]*?)_(late_)?(\d+)_(\d+)_/iu;
/** A text or a link that the student typed has no attachment, so Canvas imports no feedback for it. */
const CANVAS_TYPED = /^([\p{L}\p{M}\p{N}_-]*?)_(late_)?(\d+)_(?:text|link)\.html$/iu;
const CANVAS_ANONYMOUS = /^(?:LATE_)?(anon_[A-Za-z\d]{5})_(\d+)_/;
const DATED = /^\D*_(20\d\d_[01]?\d_[0-3]?\d|[0-3]?\d_[0-3]?\d_20\d\d)(?!\d)/;
/** `hw_5_1_ann.zip` fits Canvas's pattern, but nobody is called "hw". */
const COURSEWORK = /^(assignment|cs|exercise|export|homework|hw|lab|project|raft|submission|week)s?[\d_-]/i;

const TEAM = /team|group/i;
/** Smaller numbers in a name such as `lab1_2_3_` count parts or attempts. */
const MIN_ATTACHMENT = 100;

/** A team's upload has the team's name, which often begins like coursework: Canvas suggests "Project 6 1". */
export function canvasUploads(files: readonly string[]): (Upload | null)[] {
  const uploads = files.map(canvasUpload);
  const numbered = uploads
    .filter((upload) => upload !== null)
    .filter(({ order = 0 }) => order >= MIN_ATTACHMENT);

  // In an export, each team has its own name, user and attachments.
  const [first] = numbered;
  const isExport = numbered.some(
    ({ name, id, order }) => name !== first!.name && id !== first!.id && order !== first!.order,
  );

  return uploads.map((upload, nth) => {
    // By itself, a name such as `chapter_1_text.html` is no sign of Canvas.
    if (upload?.order === undefined && numbered.length === 0) return null;

    if (upload === null || !COURSEWORK.test(files[nth]!)) return upload;
    const isOfTeam = isExport || upload.isLate === true || TEAM.test(upload.name);
    return isOfTeam && upload.order! >= MIN_ATTACHMENT ? upload : null;
  });
}

/**
 * The importer reads the user and the attachment from the prefix. It hands the feedback out under that attachment's name,
 * so the feedback on a zip opens only if it is a zip too (`infer_comment_context_from_filename` in
 * app/models/abstract_assignment.rb).
 */
const canvasFeedbackPath = (prefix: string, file: string): string =>
  `${prefix}feedback.${isZipName(file) ? 'zip' : 'html'}`;

/** Canvas numbers attachments as they arrive. */
function canvasUpload(file: string): Upload | null {
  const anonymous = CANVAS_ANONYMOUS.exec(file);
  if (anonymous)
    return {
      ...uploadBy(anonymous[1]!),
      order: Number(anonymous[2]),
      feedbackPath: canvasFeedbackPath(anonymous[0], file),
      ...(file.startsWith('LATE_') && { isLate: true }),
    };

  const match = CANVAS.exec(file) ?? CANVAS_TYPED.exec(file);
  if (!match || DATED.test(file)) return null;
  const [prefix, name = '', late, id = '', attachment] = match;

  // Moodle also appends the student's own file name, so the pattern that ends first is the platform's.
  const nameOnMoodle = MOODLE.exec(file)?.[1];
  if (nameOnMoodle !== undefined && nameOnMoodle.length < prefix.length) return null;

  // `ann_5_1_x.zip` and `bob_5_1_x.zip` are not from Canvas, and not from one student.
  const key = `${id} ${keyOfName(name)}`;
  return {
    ...uploadBy(id, name),
    key,
    ...(attachment && { order: Number(attachment), feedbackPath: canvasFeedbackPath(prefix, file) }),
    isCertain: false,
    ...(late && { isLate: true }),
  };
}

/** Only the export's metadata says who is behind a submission's number. */
export function gradescopeUpload(file: string, folder: string): Upload | null {
  const isInExport = /assignment_\d+_export$/.test(folder);
  const pattern = isInExport ? /^submission_\d+$/ : /^submission_\d{5,}$/;
  return pattern.test(file) ? { ...uploadBy(file), isCertain: isInExport } : null;
}

/** `Week 5_alee_attempt_2026-12-04-10-00-00_week-5.zip`: the assignment's title, the username, the time. */
const BLACKBOARD = /^(.{3,300}?)_(?:attempt|intento|poging|tentativ[aeo]|versuch)_(\d{4}(?:-\d\d){5})(?!\d)/i;

/** Blackboard adds a text file about each attempt. */
export const isReceipt = (path: string): boolean =>
  path.split(/[/\\]/).at(-1)!.replace(BLACKBOARD, '') === '.txt';

/** Both the title and a username may contain underscores. The title is what all uploads start with. */
export function blackboardUploads(files: readonly string[]): (Upload | null)[] {
  const attempts = files.map((file) => {
    const [, prefix = '', time = ''] = BLACKBOARD.exec(file) ?? [];
    const words = keyOfName(prefix).split('_');
    return words.length < 2 ? null : { words, order: Number(time.replaceAll('-', '')) };
  });

  const all = attempts.filter((attempt) => attempt !== null);
  const isInTitle = (nth: number): boolean =>
    all.every(({ words }) => nth < words.length - 1 && words[nth] === all[0]!.words[nth]);
  let titleLength = 1;
  while (all.length > 0 && isInTitle(titleLength)) titleLength++;

  return attempts.map((attempt) => {
    if (attempt === null) return null;
    const { words, order } = attempt;

    // All usernames may start alike too, so the roster decides among the longer readings.
    const ids = Array.from({ length: titleLength }, (_, nth) => words.slice(nth + 1).join('_'));
    return { ...uploadBy(ids.at(-1)!), key: words.join('_'), ids, order };
  });
}

/** `101-9001 - Ann Lee - Dec 4, 2026 1005 PM`: user, assignment, name, and the time in the teacher's locale. */
const BRIGHTSPACE =
  /^(\d+)-\d+ - (.{1,200}?)(?: ?- ?|_)(\p{L}+\.? \d\d?|\d\d?\.? [\p{L}. ]{3,20}?),? (\d{4}),? (\d\d?)[:_.h]?(\d\d)(?:\s?([AP])\.?M)?/iu;
const BRIGHTSPACE_OTHER_DATE = /^(\d{3,})-\d{3,} - (.{1,200}?) - .{0,20}20\d\d/;
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];

export function brightspaceUpload(file: string): Upload | null {
  const match = BRIGHTSPACE.exec(file) ?? BRIGHTSPACE_OTHER_DATE.exec(file);
  if (!match) return null;
  const [, id = '', prefix = '', ...time] = match;
  const { name, ids } = personIn(prefix);

  // The user's number is internal, and appears in no gradebook.
  return {
    ...uploadBy(id, name),
    ids: [...ids, ...idsIn(name)],
    order: brightspaceTime(time),
    isCertain: time.length > 0,
  };
}

/** Undefined for a month in another language. */
function brightspaceTime([date = '', year, hour, minute, halfOfDay]: readonly string[]): number | undefined {
  const month = MONTHS.findIndex((name) => date.toLowerCase().includes(name));
  if (month < 0) return undefined;

  let hours = Number(hour);
  if (halfOfDay) hours = (hours % 12) + (halfOfDay.toUpperCase() === 'P' ? 12 : 0);
  return Date.UTC(Number(year), month, Number(date.replace(/\D/g, '')), hours, Number(minute));
}

/** Canvas turns a second `raft.py` into `raft-1.py`. After `-7`, it appends a UUID (app/models/attachment.rb). */
const CANVAS_COPY = /-(\d+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})(?=(\.[a-z]\w*)*$)/i;

/** The name that the student gave to a file, without what the platform has added. */
export function ownFileName(file: string): string {
  if (canvasUpload(file) && !BLACKBOARD.test(file)) {
    const prefix = CANVAS_ANONYMOUS.test(file) ? CANVAS_ANONYMOUS : CANVAS;
    return file.replace(prefix, '').replace(CANVAS_COPY, '');
  }

  if (MOODLE.test(file)) return file.replace(MOODLE, '').replace(/^file_/, '');
  if (BLACKBOARD.test(file)) return file.replace(BLACKBOARD, '').replace(/^_/, '');
  if (BRIGHTSPACE.test(file)) return file.replace(BRIGHTSPACE, '').replace(/^( ?- ?|_)/, '');
  return file;
}
