/** A question's text as a heading. A table, and whatever follows it, goes below. */
import { splitAtTables } from '../../share/text-blocks';
import { TextWithTables } from '../../lessons/questions/tables';

interface HeadingProps {
  number: number;
  says: string;
}

export function QuestionHeading({ number, says }: HeadingProps) {
  const [first = '', ...rest] = splitAtTables(says);
  return (
    <>
      <h3>
        {number}. {first.trim()}
      </h3>
      {rest.length > 0 ? <TextWithTables text={rest.join('\n\n')} /> : null}
    </>
  );
}
