import { Button, Segmented } from "antd";
import { lazy, Suspense, useState } from "react";
import { methodOf, methodWords } from "./computed";
import { useEditor } from "./context";
import { newField } from "./create";
import { FieldForm, offeredTypes } from "./FieldForm";
import { Item } from "./Item";
import { fieldTypes, happenedWords, optionsOf } from "./labels";
import { moved, placeOf } from "./order";
import { fixedTests } from "./references";
import type { Definition, Field } from "./types";

// The preview is loaded on demand, because the form components are as large as the whole editor.
const FormPreview = lazy(() => import("./FormPreview"));

/** How often a field is filled in; empty: once. */
function setWords(d: Definition, f: Field): string {
  const lists = placeOf(d, f.at)?.within.map((p) => p.line) ?? [];
  const who = `${lists.some((l) => l.each) ? "每个单位" : ""}${lists.some((l) => l.every?.separate) ? "每期" : ""}`;
  return who && `${who}分别填写`;
}

function aboutField(d: Definition, f: Field): string {
  const parts = [
    fieldTypes[f.type],
    f.computed ? `自动计算：${methodWords[methodOf(f.computed)]}` : f.type !== "yes" && (f.optional ? "选填" : "必填"),
    f.at && `在「${placeOf(d, f.at)?.line.ask?.title ?? "？"}」${f.computed ? "计算" : "填写"}`,
    setWords(d, f),
    f.happened && happenedWords[f.happened],
    f.when?.length && "符合条件时填写",
    f.only?.length && "保密",
  ];
  return parts.filter(Boolean).join("，");
}

/** Lists the fields of a procedure's form for editing, or previews the form as its users will see it. */
export function FieldList() {
  const { d, edit, open, opened, readOnly } = useEditor();
  // The preview closes when the user follows an error to its field.
  const [looks, setLooks] = useState(false);
  const previewed = looks && !d.form.some((f) => f.name === opened);
  const move = (from: number, to: number) => () => edit((old) => ({ ...old, form: moved(old.form, from, to) }));
  const add = (type: Field["type"]) => {
    const field = newField(d, type);
    edit((old) => ({ ...old, form: [...old.form, field] }));
    open(field.name, true);
  };
  const fixed = fixedTests(d);
  return (
    <div className="stack">
      <Segmented
        className="def-switch"
        aria-label="视图切换"
        value={previewed ? "preview" : "fields"}
        options={optionsOf({ fields: "字段", preview: "表单预览" })}
        onChange={(to) => {
          setLooks(to === "preview");
          open(undefined);
        }}
      />
      {previewed ? (
        <Suspense fallback={<p className="muted">正在读取…</p>}>
          <FormPreview />
        </Suspense>
      ) : (
        <>
          <ol className="def-items">
            {d.form.map((f, i) => {
              const stays =
                f.ahead?.fixed || fixed.some((t) => [t, t.share, t.before, t.after].some((o) => o?.of === f.name));
              return (
                <li key={f.name}>
                  <Item
                    name={f.name}
                    no={String(i + 1)}
                    title={f.title}
                    words={
                      <>
                        <b>{f.title || "未命名的字段"}</b>（{aboutField(d, f)}）
                      </>
                    }
                    details={
                      (f.choices || f.columns) && [(f.choices ?? f.columns ?? []).map((c) => c.title).join(" / ")]
                    }
                    up={i > 0 ? move(i, i - 1) : undefined}
                    down={i < d.form.length - 1 ? move(i, i + 1) : undefined}
                    remove={stays ? undefined : (old) => ({ ...old, form: old.form.filter((o) => o.name !== f.name) })}
                  >
                    <FieldForm field={f} stays={Boolean(stays)} />
                  </Item>
                </li>
              );
            })}
          </ol>
          {!readOnly && (
            <fieldset className="def-palette">
              <legend>添加字段</legend>
              {offeredTypes.map((o) => (
                <Button key={o.value} onClick={() => add(o.value)}>
                  {o.label}
                </Button>
              ))}
              <p className="def-hint">
                如需计算合计、人均、周岁或分档标准，请先添加「数字」或「金额」字段，再在「取值方式」中选择自动计算。
              </p>
            </fieldset>
          )}
        </>
      )}
    </div>
  );
}
