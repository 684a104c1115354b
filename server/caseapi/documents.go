package caseapi

import (
	"context"
	"io"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caseforms"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/document"
	"gongzhi/internal/document/noticedoc"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file has the routes of official documents (文书), which are made by filling a template with a case's data. They
// can be previewed as HTML or downloaded as Word files.

func (s *Service) documentRoutes() []rest.Route {
	const choice = "case 可填写多个办件，以逗号分隔。每份文书另起一页，尚无此类文书的办件跳过；均无文书时返回 409 document.not_yet。" +
		"模板以文书所载事项完成时的版本为准。"
	const templates = "/districts/{district}/document-templates"
	return []rest.Route{
		rest.Get("/cases/{number}/documents", "caseDocuments", access.Sees, "办件的文书",
			rest.Bind(s.listCaseDocuments)),
		rest.Get("/documents", "documents", access.Sees, "多个办件的文书", rest.Bind(s.listDocuments)),
		rest.Get("/documents/{kind}/html", "documentPage", access.Sees, "预览、打印文书",
			rest.Bind(s.previewDocuments)).Described(choice),
		rest.Get("/documents/{kind}/docx", "documentFile", access.Sees, "下载文书的 Word 文件",
			rest.Bind(s.downloadDocuments)).Described(choice),

		rest.Get("/document-templates", "documentTemplates", access.Administers, "本区的文书模板和可用的占位符",
			rest.Bind(s.listTemplates)),
		rest.Get(templates+"/{kind}/docx", "documentTemplateFile", access.Administers, "下载文书模板",
			rest.Bind(s.downloadTemplate)),
		rest.Get(templates+"/{kind}/html", "documentTemplatePage", access.Administers, "用示例数据预览文书模板",
			rest.Bind(s.previewTemplate)),
		rest.Post(templates+"/{kind}/check", "checkDocumentTemplate", access.Administers, "文书模板上传前核对",
			rest.Bind(s.checkTemplate)).WithoutKey().
			Described("不保存任何内容。模板不可用时返回 422 及原因；可用时返回示例数据预览，并注明网页无法显示及已调整的内容。"),
		rest.Post(templates+"/{kind}", "uploadDocumentTemplate", access.Administers, "更换文书模板",
			rest.Once(s.uploadTemplate)).
			Described("用于此后成文的文书。保存时移除文件中的链接、批注、作者和引用外部内容的域。"),
		rest.Delete(templates+"/{kind}", "resetDocumentTemplate", access.Administers, "恢复内置的文书模板",
			rest.Once(s.resetTemplate)),
	}
}

// documentKinds returns the kinds of document that every procedure has.
func (s *Service) documentKinds() []document.Kind {
	link := func(ctx context.Context, c document.Case, n record.Notice) string {
		page := cases.ObjectionPage(c.Procedure, n)
		if c.Procedure.Board != "" {
			page = urlpath.PublicPage(c.Number)
		}
		if page == "" {
			return ""
		}
		return s.Proxies.Origin(ctx, s.PublicURL) + page
	}
	origin := func(ctx context.Context) string { return s.Proxies.Origin(ctx, s.PublicURL) }
	return []document.Kind{
		caseforms.Approval(s.caseHistory().Summarize),
		caseforms.Receipt(origin),
		caseforms.Letters(s.Cases.Reader.CaseFiling),
		noticedoc.Kind(link),
		noticedoc.ListKind(),
	}
}

// DocumentList lists documents.
type DocumentList struct {
	Items []documents.DocumentView `json:"items"`
}

// CasesQuery names the cases whose documents are wanted.
type CasesQuery struct {
	Cases []string `query:"case" required:"true" minItems:"1" maxItems:"200" doc:"the numbers of the cases"`
}

// numbers returns the requested case numbers without duplicates, in the order given.
func (q CasesQuery) numbers() []string {
	return record.AppendOnce(nil, q.Cases...)
}

type documentInput struct {
	CasesQuery
	Kind    string   `path:"kind" maxLength:"80"`
	IDs     []string `query:"id" maxItems:"200" doc:"the ids of the documents; by default all documents of the kind"`
	Current bool     `query:"current" doc:"whether to fill today's template in place of the one that was in force at the act"`
	Filter  []string `query:"filter,explode" maxItems:"10" doc:"the filters, each as key=value, which choose what a paper prints; those of polls take building, text, silent=true and voter (one ballot number); a poll's letters also sheets=true (each letter is followed by its ballot paper) and with it duplex=true (a blank page after each, for printing on both sides); and the approval form takes deadlines=true"`
}

func (s *Service) listCaseDocuments(ctx context.Context, in *rest.CasePath) (*rest.Reply[DocumentList], error) {
	return s.listDocuments(ctx, &CasesQuery{Cases: []string{in.Number}})
}

func (s *Service) listDocuments(ctx context.Context, in *CasesQuery) (*rest.Reply[DocumentList], error) {
	list := DocumentList{Items: []documents.DocumentView{}}
	for _, number := range in.numbers() {
		views, err := s.caseDocuments().List(ctx, number)
		if err != nil {
			return nil, err
		}
		list.Items = append(list.Items, views...)
	}
	return rest.Answer(list), nil
}

// fillDocuments fills the template of a kind of document with the data of the chosen cases, and returns the
// documents as one file.
func (s *Service) fillDocuments(ctx context.Context, in *documentInput) (*document.File, error) {
	filter := map[string]string{}
	for _, pair := range in.Filter {
		key, value, _ := strings.Cut(pair, "=")
		filter[key] = value
	}
	return s.caseDocuments().Fill(ctx, in.Kind, documents.DocumentChoice{
		Cases:   in.numbers(),
		IDs:     in.IDs,
		Current: in.Current,
		Filter:  filter,
	})
}

// previewDocuments returns the chosen documents as an HTML page for printing.
func (s *Service) previewDocuments(ctx context.Context, in *documentInput) (*rest.Stream, error) {
	return streamHTML(s.fillDocuments(ctx, in))
}

// downloadDocuments returns the chosen documents as a Word file.
func (s *Service) downloadDocuments(ctx context.Context, in *documentInput) (*rest.Stream, error) {
	return streamWord(s.fillDocuments(ctx, in))
}

func streamHTML(file *document.File, err error) (*rest.Stream, error) {
	if err != nil {
		return nil, err
	}
	return streamDocument("text/html; charset=utf-8", "Content-Security-Policy",
		"default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'none'", file.WriteHTML), nil
}

func streamWord(file *document.File, err error) (*rest.Stream, error) {
	if err != nil {
		return nil, err
	}
	return streamDocument(rest.DOCX, "Content-Disposition", rest.Disposition(file.Title+".docx"), file.WriteWord), nil
}

// streamDocument returns a response of mediaType that sets header to value and calls write to produce the body. If
// write fails, the connection is aborted, so that a partial document cannot be taken for the whole.
func streamDocument(mediaType, header, value string, write func(io.Writer) error) *rest.Stream {
	return &rest.Stream{
		Body: func(hc huma.Context) {
			hc.SetHeader("Content-Type", mediaType)
			hc.SetHeader(header, value)
			hc.SetStatus(http.StatusOK)
			if err := write(hc.BodyWriter()); err != nil {
				panic(http.ErrAbortHandler)
			}
		},
	}
}

func (s *Service) caseDocuments() documents.Service {
	return documents.New(s.Cases, s.Cases.Reader, s.Cases.Definitions, s.Cases.Blobs, s.Cases.DocumentKinds)
}
