package api

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/procedure"
	"gongzhi/procedure/consent/polling"
	"gongzhi/server/rest"
)

// NoticeFacts is what voters read of a vote's notices on the ballot and on the public page.
type NoticeFacts struct {
	FrozenOn   calendar.Date     `json:"frozen_on,omitzero" doc:"those who were on the roll on this day vote"`
	QueriesEnd calendar.Date     `json:"queries_end,omitzero" doc:"the last day for queries about the provisional result"`
	Enclosures []PublicEnclosure `json:"enclosures,omitempty" doc:"the texts and files that the organiser has marked as public, oldest first"`
}

// PublicEnclosure is what one notice has published of an answer.
type PublicEnclosure struct {
	What  string       `json:"what" doc:"code of the notice: vote (with the plan), progress or accounts"`
	Title string       `json:"title"`
	At    time.Time    `json:"at"`
	Text  string       `json:"text,omitempty"`
	Files []PublicFile `json:"files,omitempty"`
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
func (h *Handlers) loadPublished(ctx context.Context, number string) (polling.Published, error) {
	events, err := h.Reader.Events(ctx, number, 0, 0)
	if err != nil {
		return polling.Published{}, err
	}
	return polling.ReadPublished(events)
}

// loadNoticeFacts returns the days that a vote's notices name, and their enclosures with links to the files.
func (h *Handlers) loadNoticeFacts(ctx context.Context, number string) (NoticeFacts, error) {
	published, err := h.loadPublished(ctx, number)
	if err != nil {
		return NoticeFacts{}, err
	}
	facts := NoticeFacts{FrozenOn: published.Frozen, QueriesEnd: published.QueriesEnd}
	for _, enclosed := range published.Enclosures {
		files, err := h.Reader.Attachments(ctx, enclosed.Files)
		if err != nil {
			return facts, err
		}
		view := PublicEnclosure{What: enclosed.Notice.What, Title: enclosed.Notice.Title, At: enclosed.Notice.From, Text: enclosed.Text}
		for _, file := range files {
			link := rest.Path(ctx, urlpath.API+"/public/polls/"+url.PathEscape(number)+"/files/"+file.ID)
			view.Files = append(view.Files, PublicFile{Name: file.Name, Link: link})
		}
		facts.Enclosures = append(facts.Enclosures, view)
	}
	return facts, nil
}

// DownloadPublicFile sends a file that a notice of the vote encloses. A PDF is shown in the browser.
func (h *Handlers) DownloadPublicFile(ctx context.Context, in *publicFilePath) (*rest.Stream, error) {
	if _, err := h.Store.Poll(ctx, in.Number); err != nil {
		return nil, err
	}
	published, err := h.loadPublished(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	files, err := h.Reader.Attachments(ctx, []string{in.File})
	if err != nil {
		return nil, err
	}
	encloses := func(e polling.Enclosure) bool { return slices.Contains(e.Files, in.File) }
	if len(files) == 0 || !slices.ContainsFunc(published.Enclosures, encloses) {
		return nil, procedure.Errorf(procedure.NotFound, "attachment.not_found", "本次表决没有公开这个文件。")
	}
	file := files[0]
	content, err := h.Cases.Blobs.Open(ctx, file.SHA256)
	if err != nil {
		return nil, fmt.Errorf("content of attachment: %w", err)
	}
	if file.Type == rest.PDF {
		return rest.ShownPDF(h.Logger, file.Name, file.Size, content), nil
	}
	return rest.StoredFile(h.Logger, file.Name, file.Type, file.Size, content), nil
}
