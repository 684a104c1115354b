package workplaceapi

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/danielgtaylor/huma/v2"
	"golang.org/x/sync/errgroup"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/staff"
	"gongzhi/internal/workplace"
	"gongzhi/server/rest"
)

// A district's directory takes longer to read than a request may last, so the page reads it in steps. The server keeps
// nothing between them.
const (
	departmentsPerStep = 20
	parallelReads      = 4
)

var errOff = procedure.Conflictf("workplace.off", "本系统未接入企业微信或钉钉。")

// DirectoryStep names the departments that are still to be read.
type DirectoryStep struct {
	Pending []workplace.Department `json:"pending" maxItems:"20" required:"false" doc:"the departments that are still to be read; with none, the reading starts at the top"`
}

// DirectoryPart is the answer to a DirectoryStep.
type DirectoryPart struct {
	Members []workplace.Member     `json:"members" doc:"the members, once for each of a member's departments"`
	Pending []workplace.Department `json:"pending" doc:"the departments found in this step"`
}

// readDirectory returns the members and subdepartments of the first departmentsPerStep pending departments in the
// workplace app's directory. If none is pending, it returns the top departments and writes an audit entry.
func (s *Service) readDirectory(ctx context.Context, in *rest.Body[DirectoryStep]) (*rest.Reply[DirectoryPart], error) {
	if s.Link == nil {
		return nil, errOff
	}

	app, pending := s.Link.App, in.Body.Pending[:min(len(in.Body.Pending), departmentsPerStep)]
	if len(pending) == 0 {
		roots, err := app.Roots(ctx)
		if err != nil {
			return nil, errDirectoryUnread(err)
		}
		read := record.AuditEntry{Kind: record.AuditAccount, What: "读取" + app.Vendor().Title() + "通讯录"}
		return rest.Answer(DirectoryPart{Members: []workplace.Member{}, Pending: roots}), s.Audit.WriteAudit(ctx, read)
	}

	members, below := make([][]workplace.Member, len(pending)), make([][]workplace.Department, len(pending))
	reads, reading := errgroup.WithContext(ctx)
	reads.SetLimit(parallelReads)

	for i, d := range pending {
		reads.Go(func() (err error) {
			members[i], below[i], err = app.Read(reading, d)
			return err
		})
	}

	if err := reads.Wait(); err != nil {
		return nil, errDirectoryUnread(err)
	}
	return rest.Answer(DirectoryPart{Members: slices.Concat(members...), Pending: slices.Concat(below...)}), nil
}

func errDirectoryUnread(err error) error {
	return procedure.Conflictf("workplace.directory", "通讯录读取未完成，数据未作改动：%s。", err)
}

type tableInput struct {
	RawBody huma.MultipartFormFiles[struct {
		File huma.FormFile `form:"file" required:"true" doc:"the table to read, as a spreadsheet or a CSV file"`
	}]
}

// convertDirectoryToTable turns the members that readDirectory has returned into a table for the staff import.
// Nothing is stored.
func (s *Service) convertDirectoryToTable(
	ctx context.Context, in *tableInput,
) (*rest.Reply[staff.DirectoryTable], error) {
	if s.Link == nil {
		return nil, errOff
	}

	content, err := rest.Upload(in.RawBody.Data().File, staff.MaxBytes)
	if err != nil {
		return nil, err
	}
	var members []workplace.Member
	if json.Unmarshal(content, &members) != nil {
		return nil, procedure.Invalidf("workplace.members", "提交的内容并非来自通讯录，请重新读取。")
	}

	known, err := staff.LoadKnown(ctx, s.Reader, access.From(ctx).Area, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	listed := slicex.Map(members, func(m workplace.Member) staff.Listed { return staff.Listed(m) })
	t, err := staff.FromDirectory(ctx, listed, known)
	if err != nil {
		return nil, fmt.Errorf("make a table of the directory: %w", err)
	}

	return rest.Answer(t), nil
}
