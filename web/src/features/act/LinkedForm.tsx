import { Alert } from "antd";
import { Fragment } from "react";
import { errorMessage } from "../../api/errors";
import type { Finding } from "../../api/types";
import { withMissingFields } from "../../lib/findings";
import { isAsked } from "../../lib/form";
import { FindingList } from "../launch/CheckPanel";
import { FormFields } from "../launch/FormFields";
import type { useLinkedForm } from "./useLinkedForm";
import "../launch/form.css";

interface Props {
  linked: ReturnType<typeof useLinkedForm>;
  refused: { path: string; message: string }[];
  tried: boolean;
}

/** The form with which a task opens a child case. Values taken from the parent case are read-only. */
export default function LinkedForm({ linked, refused, tried }: Props) {
  const { procedure, error, given, form, findings, marks } = linked;
  if (!procedure) {
    return error ? (
      <Alert type="warning" showIcon title={errorMessage(error)} />
    ) : (
      <p className="muted">正在打开表格…</p>
    );
  }
  const shown = ({ field = "" }: Finding) => {
    const name = field.split(".")[0] ?? "";
    return name !== "" && isAsked(name, form, procedure.ui) && !procedure.ui.settled?.includes(name);
  };
  const said = findings.filter((f) => f.level !== "block" || !shown(f));
  return (
    <div className="edited-form">
      <h3>{procedure.name}</h3>
      {given.length > 0 && (
        <>
          <p className="muted">以下内容由本办件带入，不可更改：</p>
          <dl className="pairs">
            {given.map((g) => (
              <Fragment key={g.field}>
                <dt>{g.title}</dt>
                <dd>{g.text}</dd>
              </Fragment>
            ))}
          </dl>
        </>
      )}
      <FormFields
        procedure={procedure}
        form={form}
        onChange={linked.setForm}
        findings={findings}
        required={marks?.required}
        refused={refused}
        showAll={tried}
      />
      <FindingList findings={tried ? said : withMissingFields(said, marks, form)} />
    </div>
  );
}
