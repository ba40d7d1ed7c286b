/** The form's section for the rules that may be missing. */
import { settings } from '../../state/run/run';
import { at, write } from './draft';
import { Group } from './draft-fields';

export function Rules() {
  const given = at(['rules']);
  const chosen = Array.isArray(given) ? given : [];
  return (
    <Group title="One of these rules is missing, depending on the assignment and student" path={['rules']}>
      <ul class="permits">
        {settings.value?.rules.map(({ name, section, reason }) => (
          <li key={name}>
            <label class="choice" title={reason}>
              <input
                type="checkbox"
                checked={chosen.includes(name)}
                onChange={() =>
                  write(
                    ['rules'],
                    chosen.includes(name) ? chosen.filter((other) => other !== name) : [...chosen, name],
                  )
                }
              />
              <span>
                {name} <small>{section}</small>
              </span>
            </label>
          </li>
        ))}
      </ul>
    </Group>
  );
}
