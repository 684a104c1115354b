package store

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// inForce holds for notices that announce no list, or the newest of their district.
const inForce = `(version = '' OR (district, version) IN (SELECT own.district, own.version FROM list_versions AS own
	WHERE NOT EXISTS (SELECT 1 FROM list_versions AS later
		WHERE later.district = own.district AND (later.year, later.n) > (own.year, own.n))))`

// readableNotices selects the notices that a scope may read today. Most are public. A definition's notice that
// takes objections or whose case has private fields names people: after its periods, or if it takes objections and
// the case has closed, the scope must see the case. A correction notice quotes the notice that lists it, and is
// readable as long as that is.
func readableNotices(s record.Scope, today string) db.Condition {
	return db.Either([]db.Condition{
		db.Where(`until_day = '' AND objections_day = '' AND notices.body NOT LIKE ` + jsonlike.NoticeCorrects),
		db.Where(`NOT EXISTS (SELECT 1 FROM cases CROSS JOIN notices AS shown
			WHERE cases.number = notices.case_number AND cases.kind IN (SELECT kind FROM definitions)
			AND shown.case_number = notices.case_number AND (shown.until_day <> '' OR shown.objections_day <> '')
			AND (shown.id = notices.id OR shown.body LIKE `+jsonlike.NoticeCorrectedBy+`)
			AND (shown.objections_day <> '' OR EXISTS (SELECT 1 FROM private_keys WHERE private_keys.case_number = cases.number))
			AND (shown.until_day < ? AND shown.objections_day < ? OR shown.objections_day <> '' AND NOT cases.open))`,
			today, today),
		visibility.To(s, projection.NoticesTable, "case_number"),
	})
}

// MayReadNotice reports whether a notice exists, and a scope may read it on a civil day.
func (r *Reader) MayReadNotice(ctx context.Context, s record.Scope, id, today string) (bool, error) {
	var n int64
	c := readableNotices(s, today)
	result := r.db.Read(ctx).Table(projection.NoticesTable).Where("id = ?", id).Where(c.SQL(), c.Args()...).Count(&n)
	return n > 0, db.ErrorOf(result, "read who may read the notice")
}

var noticeOrder = db.Descending("notices", "published", "id")

// Notices lists the notices that match the filter and that its scope may read, newest first, a page at a time.
func (r *Reader) Notices(ctx context.Context, f record.NoticeFilter) (record.Page[record.Notice], error) {
	var page record.Page[record.Notice]
	readable := readableNotices(f.Scope, f.Today)
	q := r.db.Read(ctx).Where(readable.SQL(), readable.Args()...)
	switch f.Kind {
	case "":
	case record.NoticeList:
		q = q.Where("version <> ?", "")
	case record.NoticeCase:
		q = q.Where("version = ?", "")
	default:
		return page, db.Invalid(CodeFilter, "公告种类 %.40q 无效：应为 list 或 case", f.Kind)
	}

	if f.District != "" {
		c := inDistrict("district", f.District)
		// Notices of lists must be the district's own. Other notices may also come from streets that have joined it.
		q = q.Where("(district = ? OR version = '' AND "+c.SQL()+")", append([]any{f.District}, c.Args()...)...)
	}

	q = Containing(q, "search", f.Text)
	if f.Open && f.Today == "" {
		return page, db.Invalid(CodeFilter, "筛选有效公告时须指定日期")
	}
	if f.Open { // as record.Notice.Open
		q = q.Where(inForce+" AND (until_day = '' OR until_day >= ? OR objections_day >= ?)", f.Today, f.Today)
	}

	rows, next, err := db.ReadPage(noticeOrder, q, f.After, f.Limit, func(n projection.NoticeRow) (int64, string) {
		return n.Published, n.ID
	})
	if err != nil {
		return page, err
	}

	page.Next = next
	page.Items, err = r.decodeNotices(ctx, rows)
	return page, err
}

// Notice finds a notice by its id; CodeNotice when there is none.
func (r *Reader) Notice(ctx context.Context, id string) (record.Notice, error) {
	row, err := db.One[projection.NoticeRow](r.db.Read(ctx).Where("id = ?", id), "the notice",
		db.NotFound(CodeNotice, "未找到该公告"))
	if err != nil {
		return record.Notice{}, err
	}
	list, err := r.decodeNotices(ctx, []projection.NoticeRow{row})
	if err != nil {
		return record.Notice{}, err
	}
	return list[0], nil
}

// CaseNotices returns the notices of a case, in the order in which they were published.
func (r *Reader) CaseNotices(ctx context.Context, number string) ([]record.Notice, error) {
	var rows []projection.NoticeRow
	if err := r.db.Read(ctx).Where("case_number = ?", number).Order("seq").Find(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the notices of the case: %w", err)
	}
	return r.decodeNotices(ctx, rows)
}

// decodeNotices decodes rows, and fills in each notice's Kind, ReplacedBy (the next version of its list) and what
// early releases omitted. It masks identity numbers. That is done on reading, so it also holds for the notices of
// earlier releases.
func (r *Reader) decodeNotices(ctx context.Context, rows []projection.NoticeRow) ([]record.Notice, error) {
	var districts, numbers []string
	for _, row := range rows {
		if row.Version != "" && !slices.Contains(districts, row.District) {
			districts = append(districts, row.District)
		}
		if row.CaseNumber != "" {
			numbers = append(numbers, row.CaseNumber)
		}
	}

	var versions []projection.ListRow
	if len(districts) > 0 {
		err := r.db.Read(ctx).Select("district, year, n, version").Where("district IN ?", districts).
			Order("district, year, n").Find(&versions).Error
		if err != nil {
			return nil, fmt.Errorf("read the versions of lists: %w", err)
		}
	}

	after := map[[2]string]string{}
	for i := range max(len(versions)-1, 0) {
		if own, next := versions[i], versions[i+1]; own.District == next.District {
			after[[2]string{own.District, own.Version}] = next.Version
		}
	}

	kinds, err := r.KindsOfCases(ctx, numbers)
	if err != nil {
		return nil, err
	}

	list, err := db.Convert(rows, func(row projection.NoticeRow) (record.Notice, error) {
		n, err := projection.DecodeOfCase[record.Notice](row.CaseNumber, row.Body)
		if err != nil {
			n, err = record.Notice{ID: row.ID, Case: row.CaseNumber, Title: damage.Title}, damage.Skip(ctx, err)
		}
		if n.Body == nil {
			n.Body, n.Former = blocks.FromFormerText(n.Text), true
		}
		n.Kind = kinds[row.CaseNumber]
		n.ReplacedBy = after[[2]string{row.District, row.Version}]
		return n.Masked(), err
	})
	if err != nil {
		return nil, err
	}

	coded := make([]*record.Notice, len(list))
	for i := range list {
		coded[i] = &list[i]
	}
	return list, r.CompleteLegacyNotices(ctx, coded)
}
