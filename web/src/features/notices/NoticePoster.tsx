import type { Notice } from "../../api/types";
import { Slot } from "../../app/Slot";
import { Qr } from "../../components/Qr";
import { dayOf, paperDay } from "../../lib/dates";
import { signPlace } from "../../components/notices/layout";
import { NoticeBody } from "../../components/notices/NoticeBody";
import "../../components/notice.css";

/** A notice with a feature's charts above its text, which a Word template cannot draw. */
export function NoticePoster({ notice: n }: { notice: Notice }) {
  const signed = n.signed || n.district_name;
  const day = paperDay(dayOf(n.from));
  return (
    <article className="notice-paper notice-poster">
      <h1>{n.subject || n.title}</h1>
      {n.state_note && (
        <p>
          <strong>{n.state_note}</strong>
        </p>
      )}
      <Slot name="noticeFigures" props={{ notice: n }} />
      <NoticeBody body={n.body.slice(0, -1)} />
      {/* The seal must not stand on a page without text. */}
      <div style={{ breakInside: "avoid" }}>
        <NoticeBody body={n.body.slice(-1)} />
        <footer className="notice-foot">
          {n.public_link && (
            <p className="notice-qr">
              <Qr text={n.public_link} label="公告查询二维码" />
              {n.public_link.endsWith(n.id) ? "扫码查看本公告" : "扫码查看全部公告"}
            </p>
          )}
          <p className="notice-sign" style={{ marginRight: `${signPlace(signed, day)}em` }}>
            {signed}
            <br />
            {day}
          </p>
        </footer>
      </div>
    </article>
  );
}
