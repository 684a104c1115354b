import { Fragment, useEffect, useState } from "react";
import type { Community } from "./api";
import { Option } from "./Option";

interface Props {
  name: string;
  all: Community[];
  /** Its code. */
  chosen: string;
  /** The word for the choices: 社区 (community), or 街道 (street) if the resident writes to a street office. */
  level: string;
  onChange: (code: string) => void;
}

/** More choices than this do not fit on a screen, so they are searched or expanded street by street. */
const few = 10;

/**
 * Lets a resident choose a community, grouped by street. One that a link or a draft has preselected is shown alone
 * until the resident asks for another.
 */
export function Communities({ name, all, chosen, level, onChange }: Props) {
  const own = all.find((c) => c.code === chosen);
  const [alone, setAlone] = useState(own !== undefined);
  const [search, setSearch] = useState("");
  const [opened, setOpened] = useState(own?.street);
  // The button that had the focus is gone.
  useEffect(() => {
    if (!alone && document.activeElement === document.body) {
      document.querySelector<HTMLElement>(`#box-${name} input:checked`)?.focus();
    }
  }, [alone, name]);

  const option = (c: Community, words = c.name) => (
    <Option key={c.code} name={name} checked={c.code === chosen} onChange={() => onChange(c.code)}>
      {words}
    </Option>
  );
  if (alone && own) {
    return (
      <>
        {option(own, `${own.street} ${own.name}`)}
        {all.length > 1 && (
          <button type="button" className="r-button r-minor" onClick={() => setAlone(false)}>
            更换{level}
          </button>
        )}
      </>
    );
  }

  const many = all.length > few;
  const words = search.split(/\s+/).filter(Boolean);
  const found = all.filter((c) => words.every((word) => (c.street + c.name).includes(word)));
  const streets = Array.from(new Set(found.map((c) => c.street)));
  const folded = found.length > few && streets.length > 1;
  return (
    <>
      {many && (
        <>
          <label htmlFor={`search-${name}`}>请输入社区或街道名称的关键字，或在下方选择街道</label>
          <input
            id={`search-${name}`}
            className="r-input r-words"
            type="search"
            autoComplete="off"
            value={search}
            onChange={(e) => setSearch(e.target.value)}
          />
          <p role="status" className="r-quiet">
            {words.length > 0 && (found.length > 0 ? `找到 ${found.length} 个。` : "未找到结果，请缩短关键字后重试。")}
            {own && `已选：${own.street} ${own.name}`}
          </p>
        </>
      )}
      {streets.map((street) => (
        <Fragment key={street}>
          {folded ? (
            <button
              type="button"
              className="r-button r-street"
              aria-expanded={street === opened}
              onClick={() => setOpened(street === opened ? undefined : street)}
            >
              {street}
            </button>
          ) : (
            <p className="r-quiet">{street}</p>
          )}
          {(!folded || street === opened) && found.filter((c) => c.street === street).map((c) => option(c))}
        </Fragment>
      ))}
    </>
  );
}
