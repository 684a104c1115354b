package polls

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/publicfiles"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
	"gongzhi/server/rest"
)

// An enclosure is a text or file, such as the plan that is voted on, which a user submitted with a task and a public
// notice has then published. This file shows enclosures to voters and serves their files.

// NoticeFacts is what voters read of a vote's notices on the ballot and on the public page.
type NoticeFacts struct {
	polls.Office
	FrozenOn   calendar.Date     `json:"frozen_on,omitzero" doc:"the day that fixes the voters: those who were on the roll on this day vote"`
	QueriesEnd calendar.Date     `json:"queries_end,omitzero" doc:"the last day for queries about the provisional result"`
	Enclosures []PublicEnclosure `json:"enclosures,omitempty" doc:"the texts and files that notices enclose, oldest first"`
	Afterwards string            `json:"afterwards,omitempty" doc:"a note on what has become of the matter since the vote passed"`
}

// PublicEnclosure is what one notice has published of an answer.
type PublicEnclosure struct {
	What   string       `json:"what" doc:"code of the notice: vote (with the plan), ruling, progress or accounts"`
	Notice string       `json:"notice" doc:"id of the notice"`
	Title  string       `json:"title"`
	At     time.Time    `json:"at"`
	Text   string       `json:"text,omitempty"`
	Files  []PublicFile `json:"files,omitempty"`

	Withdrawals []string `json:"withdrawals,omitempty" doc:"a Chinese sentence for each file that was withdrawn, with its time"`
}

// PublicFile is an attachment that everybody may download.
type PublicFile struct {
	Name string `json:"name"`
	Link string `json:"link"`
}

type publicFilePath struct {
	PollPath
	File string `path:"file" maxLength:"64"`
}

// loadPublished returns what the notices of a vote have made public.
func (h *Handlers) loadPublished(ctx context.Context, number string) (polls.Published, error) {
	events, err := h.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return polls.Published{}, err
	}
	return polls.ReadPublished(events)
}

// loadEnclosedFiles returns the attachments that a notice of the vote p encloses. A void vote has none. Files that
// belong to a ballot or to a field of a form are never returned, even if the notice lists them.
func (h *Handlers) loadEnclosedFiles(
	ctx context.Context, p ballot.Poll, enclosed polls.Enclosure,
) ([]record.Attachment, error) {
	if p.State == ballot.Void || len(enclosed.Files) == 0 {
		return nil, nil
	}
	files, err := h.Reader.Attachments(ctx, enclosed.Files)
	return slices.DeleteFunc(files, func(a record.Attachment) bool { return a.Ballot || a.Field != "" }), err
}

// loadPublicFiles returns the files of an enclosure that anybody may download, and the notes on withdrawn ones.
func (h *Handlers) loadPublicFiles(
	ctx context.Context, p ballot.Poll, enclosed polls.Enclosure,
) ([]record.Attachment, []string, error) {
	files, err := h.loadEnclosedFiles(ctx, p, enclosed)
	if err != nil {
		return nil, nil, err
	}
	return publicfiles.NewFollower(h.Cases, h.Cases.Reader).ApplyWithdrawals(ctx, files)
}

// listPublications returns the files that the notices of a vote enclose. The plan and the accounts are required.
func (h *Handlers) listPublications(ctx context.Context, c record.Case) (all []cases.Publication, _ error) {
	published, err := h.loadPublished(ctx, c.Number)
	if err != nil || len(published.Enclosures) == 0 {
		return nil, err
	}
	p, err := h.Store.Poll(ctx, c.Number)
	if err != nil {
		return nil, err
	}

	for _, enclosed := range published.Enclosures {
		files, err := h.loadEnclosedFiles(ctx, p, enclosed)
		if err != nil {
			return nil, err
		}
		isRequired := enclosed.Notice.What == polls.NoticeVote || enclosed.Notice.What == polls.NoticeAccounts
		all = append(all, cases.Publication{Files: files, IsRequired: isRequired})
	}
	return all, nil
}

// loadNoticeFacts returns the days that a vote's notices name, and their enclosures with links to the files.
func (h *Handlers) loadNoticeFacts(ctx context.Context, p ballot.Poll) (NoticeFacts, error) {
	published, err := h.loadPublished(ctx, p.Number)
	if err != nil {
		return NoticeFacts{}, err
	}

	facts := NoticeFacts{
		FrozenOn:   published.Frozen,
		QueriesEnd: published.QueriesEnd,
		Afterwards: describeAfterwards(p, published),
	}
	if facts.Office, err = h.loadOffice(ctx, p.Number); err != nil {
		return facts, err
	}

	for _, enclosed := range published.Enclosures {
		files, withdrawals, err := h.loadPublicFiles(ctx, p, enclosed)
		if err != nil {
			return facts, err
		}

		view := PublicEnclosure{
			What:        enclosed.Notice.What,
			Notice:      enclosed.Notice.Notice,
			At:          enclosed.Notice.From,
			Title:       identity.MaskCards(enclosed.Notice.Title),
			Text:        identity.MaskCards(enclosed.Text),
			Withdrawals: withdrawals,
		}

		for _, file := range files {
			link := rest.Path(ctx, urlpath.API+"/public/polls/"+url.PathEscape(p.Number)+"/files/"+file.ID)
			view.Files = append(view.Files, PublicFile{Name: identity.MaskCards(file.Name), Link: link})
		}
		if view.Text != "" || len(view.Files)+len(withdrawals) > 0 { // a correction may have removed all
			facts.Enclosures = append(facts.Enclosures, view)
		}
	}

	return facts, nil
}

// DownloadPublicFile sends a file that a notice of the vote encloses.
func (h *Handlers) DownloadPublicFile(ctx context.Context, in *publicFilePath) (*rest.Stream, error) {
	p, err := h.Store.Poll(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	published, err := h.loadPublished(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	for _, enclosed := range published.Enclosures {
		files, _, err := h.loadPublicFiles(ctx, p, enclosed)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(files, func(a record.Attachment) bool { return a.ID == in.File }); i >= 0 {
			return h.streamFile(ctx, files[i])
		}
	}

	return nil, procedure.Errorf(procedure.NotFound, "attachment.not_found", "该文件未在本次表决中公开，或已撤下。")
}

// streamFile sends an attachment. A PDF is shown in the browser.
func (h *Handlers) streamFile(ctx context.Context, file record.Attachment) (*rest.Stream, error) {
	content, err := h.Cases.Blobs.Open(ctx, file.SHA256)
	if err != nil {
		return nil, fmt.Errorf("content of attachment: %w", err)
	}
	file.Name = identity.MaskCards(file.Name)
	if file.Type == rest.PDF {
		return rest.ShownPDF(h.Logger, file.Name, file.Size, content), nil
	}
	return rest.StoredFile(h.Logger, file.Name, file.Type, file.Size, content), nil
}
