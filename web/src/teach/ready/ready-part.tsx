/** The "Ready to teach" tab: the lecture, its three parts, and their homeworks. */
import { LECTURE_OUTLINE, PART_OUTLINES } from '../../../build/site/lecture-outline';
import { addStyles } from '../../add-styles';
import { LECTURE_HOMEWORK, PART_HOMEWORKS } from '../../grading/ready-homework';
import { filesOfDrop, filesOfInput, type Found } from '../../panels/files/dropped';
import { pictureOf } from '../../panels/gallery/entries';
import { Picture } from '../../panels/gallery/picture';
import type { Assignment } from '../../share/assignment';
import { PARTS } from '../../site/catalog';
import { chapterNumber, LECTURE_LINK, LECTURE_NOTES_LINK } from '../../state/learner/essay';
import { chooseTeachPart } from '../../state/places/teach-part';
import { DropHere } from '../../ui/drop-here';
import { manualAddress } from '../../ui/manual-topics';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { addDroppedFiles } from '../submissions/submissions';
import { FilePicker, GRADING_FILES } from '../assignment/parts';
import { CopyLinkButton, LinkToCopyByHand, PrivateCopyButton } from './homework-buttons';
import { tasksOf, totalsOf } from './homework-tasks';
import css from './ready.css?inline';

addStyles(css);

/** For each part: what it covers, and the scenario that its card shows. */
const COVERS = [
  { subjects: 'copies, majorities, terms and votes', scenario: 'split-vote' },
  { subjects: 'the log, commits and Figure 8', scenario: 'minority-leader' },
  { subjects: 'clients, snapshots, members, disks', scenario: 'adding-a-replica' },
];

function grade(found: Found): void {
  chooseTeachPart('submissions');
  void addDroppedFiles(found);
}

const takeDrop = (transfer: DataTransfer): void => void filesOfDrop(transfer).then(grade);

export function Ready() {
  return (
    <DropHere take={takeDrop} isGrader>
      <div class="ready">
        <div class="ready-head">
          <div class="ready-intro">
            <h2>Teach Raft this week</h2>
            <p>Live slides, questions for the room, and homework that you grade here.</p>
            <p class="ready-rust">
              For programmers: <a href={manualAddress('rustExercises')}>Rust exercises</a> and{' '}
              <a href={manualAddress('rustLab')}>a Raft lab</a>, with cargo test or wasm-pack test.
            </p>
          </div>
          <WholeLecture />
        </div>
        <div class="ready-parts">
          {PARTS.map(({ title }, nth) => (
            <PartCard key={title} nth={nth} />
          ))}
        </div>
        <p class="ready-caveat">
          Anyone can grade these homeworks, so students can look up the answers. For work that counts, make a
          private copy.
        </p>
        <div class="ready-drop">
          <p>
            <b>Homework came back?</b> To grade it, drop the submissions here, or the zip from Canvas, Moodle
            or Gradescope.
          </p>
          <FilePicker
            label="Choose files…"
            accept={GRADING_FILES}
            picked={(input) => grade(filesOfInput(input))}
          />
        </div>
      </div>
    </DropHere>
  );
}

function sizeOf(homework: Assignment): string {
  const { minutes, points } = totalsOf(homework);
  return `${minutes} min · ${plural(points, 'point')}`;
}

function WholeLecture() {
  const titles = tasksOf(LECTURE_HOMEWORK).map(({ title }) => title);
  return (
    <section class="ready-lecture" aria-label="The whole lecture">
      <div class="ready-row">
        <h3>One lecture, {LECTURE_OUTLINE.minutes} min</h3>
        <a class="link-button primary" href={LECTURE_LINK}>
          <Icon name="play" size={12} />
          Present
        </a>
        <CopyLinkButton homework={LECTURE_HOMEWORK} label="Copy homework link" />
      </div>
      <div class="ready-row">
        <small>
          All three parts · <a href={LECTURE_NOTES_LINK}>notes</a> · <b>A different homework</b>, about{' '}
          {sizeOf(LECTURE_HOMEWORK)}:
        </small>
        <PrivateCopyButton homework={LECTURE_HOMEWORK} />
        <small class="ready-tasks">{titles.join(' · ')}</small>
      </div>
      <LinkToCopyByHand homework={LECTURE_HOMEWORK} />
    </section>
  );
}

function PartCard({ nth }: { nth: number }) {
  const { title, chapters } = PARTS[nth]!;
  const { subjects, scenario } = COVERS[nth]!;
  const { minutes, slides, questions } = PART_OUTLINES[nth]!;
  const numbers = chapters.map(({ topic }) => chapterNumber(topic));

  return (
    <section class="ready-card" aria-label={`Part ${nth + 1}: ${title}`}>
      <div class="ready-picture" aria-hidden="true">
        <Picture of={pictureOf(scenario)!} />
      </div>
      <div class="ready-title">
        <span class="eyebrow">Part {nth + 1}</span>
        <h3>{title}</h3>
        <p>
          Chapters {numbers[0]}–{numbers.at(-1)}: {subjects}
        </p>
      </div>
      <div class="ready-section ready-row">
        <p>
          <b>In class</b>
          <small>
            {minutes} min · {plural(slides.length, 'slide')} · {plural(questions, 'question')} ·{' '}
            <a href={`${LECTURE_NOTES_LINK}#part-${nth + 1}`}>notes</a>
          </small>
        </p>
        <a class="link-button" href={`${LECTURE_LINK}#${slides[0]!}`}>
          <Icon name="play" size={12} />
          Present
        </a>
      </div>
      <Homework homework={PART_HOMEWORKS[nth]!} />
    </section>
  );
}

function Homework({ homework }: { homework: Assignment }) {
  return (
    <div class="ready-section ready-homework">
      <div class="ready-row">
        <p>
          <b>Homework</b>
          <small>About {sizeOf(homework)}</small>
        </p>
        <CopyLinkButton homework={homework} label="Copy link" />
      </div>
      <LinkToCopyByHand homework={homework} />
      <ul>
        {tasksOf(homework).map(({ title, activity, facts, points }) => (
          <li key={title}>
            <a href={activity.address}>{title}</a>
            <small>
              {facts.varies && 'varies by student · '}
              {plural(points, 'point')}
            </small>
          </li>
        ))}
      </ul>
      <PrivateCopyButton homework={homework} />
    </div>
  );
}
