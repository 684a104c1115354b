package api

import (
	"cmp"
	"context"
	"iter"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// maxOffered is how many files an offer may have.
const maxOffered = 5

// preciseTime writes a moment on which something depends.
func preciseTime(t time.Time) string {
	return calendar.DateOf(t).Long() + t.In(calendar.Zone).Format(" 15:04:05")
}

// chunks are the parts of a fingerprint that one can read out.
func chunks(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		const n = 4
		for ; len(text) > n; text = text[n:] {
			if !yield(text[:n]) {
				return
			}
		}
		yield(text)
	}
}

// putOffer takes an offer. Nothing of it is kept before it is sealed.
func (s *Service) putOffer(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.aboutTender(ctx, v)
	if err = cmp.Or(err, v.unread); err != nil {
		return page, err
	}
	t := page.Tender
	if !t.last.Taking && s.Clock.Now().Before(t.last.Until) { // it ended before its time
		return page, procedure.Errorf(procedure.Conflict, bidding.CodeOver, "已经终止，不再接收文件。重新开始的，另行公告。")
	}
	if err := page.Mandate.Trust.MayOffer(); err != nil {
		return page, err
	}
	o := bidding.Offer{Supplier: *v.who, Statement: v.form.Text("statement")}
	if o.Price, err = bidding.ReadYuan(v.form.Get("price")); err != nil {
		return page, err
	}
	if t.Call != nil {
		o.Project = v.form.Get("project")
		if o.Lines, err = bidding.ReadLines(v.form.Text("lines")); err != nil {
			return page, err
		}
		if o, err = o.Proposes(*t.Call); err != nil {
			return page, err
		}
	}
	round := roundOf(t.Number, t.Tender, len(t.Rounds))
	files, err := offeredFiles(v.form.Files)
	if err != nil {
		return page, err
	}
	o.Files = files
	contents := make([][]byte, len(files))
	for i, f := range v.form.Files {
		contents[i] = f.Content
	}
	if _, err := s.Bidding.Submit(ctx, round, o, contents); err != nil {
		return page, err
	}
	return supplierPage{next: t.Path + "?done=offer"}, nil
}

// offeredFiles are the files of an offer by name and type, as far as they are taken.
func offeredFiles(sent []rest.FormFile) ([]bidding.File, error) {
	if len(sent) > maxOffered {
		return nil, rest.Invalid("offer.files", "最多上传 %d 个文件，请合并以后重新上传。", maxOffered)
	}
	files := make([]bidding.File, len(sent))
	for i, f := range sent {
		name, err := rest.FileName(f.Name)
		if err != nil {
			return nil, err
		}
		if len(f.Content) == 0 {
			return nil, rest.Invalid("file.empty", "文件「%s」是空的。", name)
		}
		kind, err := rest.FileType(name, f.Content)
		if err != nil {
			return nil, err
		}
		files[i] = bidding.File{Name: name, Type: kind}
	}
	return files, nil
}

// dropOffer takes one's offer back.
func (s *Service) dropOffer(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.aboutTender(ctx, v)
	if err != nil {
		return page, err
	}
	t := page.Tender
	if err := s.Bidding.Drop(ctx, roundOf(t.Number, t.Tender, len(t.Rounds)), v.who.ID); err != nil {
		return page, err
	}
	return supplierPage{next: t.Path + "?done=withdrawn"}, nil
}
