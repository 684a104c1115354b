package tenders

import (
	"cmp"
	"context"
	"embed"
	"net/http"
	"strconv"
	"strings"

	"github.com/gin-gonic/gin"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/record"
	"gongzhi/rules/identity"
	"gongzhi/server/htmlpage"
	"gongzhi/server/rest"
)

// This file serves the pages on which the members of an evaluation committee (the experts) declare any ties to the
// bidders and score their offers.

// ExpertsPath is where the members of a committee score (评审), without an account. A link is this path with the
// member's id and a secret as its fragment, which a script posts. From then on a cookie, limited to the member's own
// path, identifies the browser.
const ExpertsPath = "/ps"

const expertCookie = "gongzhi-ps"

//go:embed templates/experts
var expertFiles embed.FS

var expertTemplate = htmlpage.Screen(expertFiles, nil, "templates/experts/page.html")

var (
	errLink = procedure.Errorf(procedure.NotFound, committee.CodeLink,
		"链接无法使用，可能不完整、已过期、已收回，或评审已结束。如需继续评审，请联系经办人重新发送链接。")
	errOtherBrowser = procedure.Errorf(procedure.Forbidden, committee.CodeLink,
		"该链接已在其他浏览器中使用，仅可在原浏览器继续。更换手机或浏览器的，请联系经办人重新发送链接；如非您本人使用，请立即告知采购单位负责人。")
)

// expertVisit is a request of a member whose link is valid.
type expertVisit struct {
	member  committee.Member
	meeting meeting
	task    record.Task
}

func (v expertVisit) scoringPagePath() string { return ExpertsPath + "/" + v.member.ID }

// expertHandler builds a page. A page that it returns with an error is shown with the error's message.
type expertHandler func(ctx context.Context, g *gin.Context, form rest.Form) (expertPage, error)

// ExpertPages returns the handler of the experts' pages.
func (s *Service) ExpertPages() http.Handler {
	pages := rest.NewGin(s.Proxies)
	pages.GET(ExpertsPath, s.expertRoute(func(context.Context, *gin.Context, rest.Form) (expertPage, error) {
		return expertPage{Show: "enter"}, nil
	}))
	pages.GET(ExpertsPath+"/enter.js", func(g *gin.Context) {
		g.FileFromFS("templates/experts/enter.js", http.FS(expertFiles))
	})
	pages.POST(ExpertsPath, s.expertRoute(s.openExpertLink))
	pages.POST(ExpertsPath+"/:id/declare", s.expertRoute(s.declareTies))
	pages.GET(ExpertsPath+"/:id", s.expertRoute(s.getScoringPage))
	pages.POST(ExpertsPath+"/:id", s.expertRoute(s.saveMarks))
	pages.POST(ExpertsPath+"/:id/recuse", s.expertRoute(s.recuseLater))
	pages.GET(ExpertsPath+"/:id/files/:bidder/:file", s.serveExpertFile)
	missing := func(g *gin.Context) { s.showExpert(g, expertPage{}, errLink) }
	pages.NoRoute(missing)
	pages.NoMethod(missing)
	return rest.NoStore(pages)
}

// expertRoute adapts a handler of the experts' pages to gin: it reads a posted form, limits the time and
// renders the page.
func (s *Service) expertRoute(handle expertHandler) gin.HandlerFunc {
	return func(g *gin.Context) {
		var form rest.Form
		var page expertPage
		var err error
		if g.Request.Method == http.MethodPost {
			form, err = rest.ReadForm(g, s.Clock.Wall(), 0)
		}
		ctx, cancel := context.WithTimeout(g.Request.Context(), rest.RequestTimeout)
		defer cancel()
		if err == nil {
			page, err = handle(ctx, g, form)
		}
		s.showExpert(g, page, err)
	}
}

// showExpert renders an expert's page with the message of err, or redirects to page.next.
func (s *Service) showExpert(g *gin.Context, page expertPage, err error) {
	status := http.StatusOK
	if err != nil {
		m := htmlpage.Explain(g, s.Logger, err)
		status, page.Error = m.Status, m.Text
	} else if page.next != "" {
		rest.SeeOther(g, page.next)
		return
	}
	expertTemplate.Send(g, s.Logger, status, page)
}

// admitExpert loads the committee member with that id, the evaluation and its task. The callback "proves" checks
// the visitor's credential. It returns errLink if that check fails, the member's link is no longer valid, or the
// evaluation is over.
func (s *Service) admitExpert(
	ctx context.Context, id string, proves func(*committee.Member) bool,
) (v expertVisit, err error) {
	if v.member, err = s.Committees.Member(ctx, id); err != nil {
		return v, err
	}
	if !proves(&v.member) {
		return v, errLink
	}

	c, err := s.Reader.Case(ctx, access.Everything, v.member.Meeting.Case)
	if err != nil {
		return v, err
	}
	if v.meeting, err = s.loadCurrentEvaluation(ctx, c); err != nil {
		return v, err
	}
	if v.task, err = s.evaluationTask(ctx, v.meeting); err != nil {
		return v, err
	}
	if v.meeting.Meeting != v.member.Meeting || !v.task.Unfinished() || !s.isLinkValid(v.member.Link, v.task.Round) {
		return v, errLink
	}

	return v, nil
}

func readExpertCookie(g *gin.Context) string {
	cookie, _ := g.Cookie(expertCookie) // a missing cookie matches no link
	return cookie
}

// matchesBrowser returns a test of whether a member's link is bound to the request's browser.
func matchesBrowser(g *gin.Context) func(*committee.Member) bool {
	return func(m *committee.Member) bool { return m.UsedBy(readExpertCookie(g)) }
}

// openExpertLink checks a scoring link's secret, sets the browser's cookie and shows the declaration of interests; a
// member who has declared is redirected to scoring. It stores nothing, so the clerk or a chat program can open a link
// without using it up.
func (s *Service) openExpertLink(ctx context.Context, g *gin.Context, form rest.Form) (expertPage, error) {
	typed := form.Line("link")
	id, secret, _ := strings.Cut(typed[strings.LastIndexByte(typed, '#')+1:], ".")
	v, err := s.admitExpert(ctx, id, func(m *committee.Member) bool { return m.MatchesSecret(secret) })
	if err != nil {
		return expertPage{}, err
	}
	if v.member.Declared() { // the cookie is sent only to the member's own path
		return expertPage{next: v.scoringPagePath()}, nil
	}

	http.SetCookie(g.Writer, &http.Cookie{
		Name:     expertCookie,
		Value:    committee.NewSecret(),
		Path:     rest.Path(ctx, v.scoringPagePath()),
		MaxAge:   int(committee.LinkLife.Seconds()),
		HttpOnly: true,
		Secure:   s.Proxies.OverTLS(g.Request),
		SameSite: http.SameSiteLaxMode,
	})
	return declarationPage(v, secret), nil
}

// changeAsExpert locks v's member, repeats the credential check "proves" (errLink if it fails), and saves change as the
// member's own act.
func (s *Service) changeAsExpert(
	ctx context.Context,
	g *gin.Context,
	v expertVisit,
	proves func(*committee.Member) bool,
	change func(*committee.Member, committee.Act) error,
) error {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return err
	}

	act := committee.Act{
		By: procedure.Actor{User: "@expert-" + v.member.ID, Name: v.member.Name, Unit: v.meeting.kase.Unit},
		At: s.Clock.Now(),
	}
	audited := s.Access.AuditActor(s.Proxies.Client(g.Request), nil)
	audited.By = act.By
	audited.Post = "评审人员"
	audited.Area = record.AreaOf(units[act.By.Unit])
	audited.By.Name = identity.MaskName(act.By.Name)

	_, err = s.Committees.ChangeMember(record.WithAuditActor(ctx, audited), v.member.Meeting, v.member.Name,
		func(m *committee.Member) error {
			if !proves(m) {
				return errLink
			}
			return change(m, act)
		})
	return err
}

// declareTies stores a member's declaration of interests. A tie to a bidder recuses the member; otherwise the link is
// bound to this browser.
func (s *Service) declareTies(ctx context.Context, g *gin.Context, form rest.Form) (expertPage, error) {
	secret, cookie := form.Line("secret"), readExpertCookie(g)
	opens := func(m *committee.Member) bool { return m.MatchesSecret(secret) }
	v, err := s.admitExpert(ctx, g.Param("id"), opens)
	if err != nil {
		return expertPage{}, err
	}

	tied := form.Line("ties") == "some"
	err = s.changeAsExpert(ctx, g, v, opens, func(m *committee.Member, act committee.Act) error {
		switch {
		case m.Declared() && !m.UsedBy(cookie):
			return errOtherBrowser
		case tied:
			return m.Recuse(act, form.Line("tie"))
		case form.Line("ties") != "none":
			return procedure.Invalidf(committee.CodeReason, "请选择您与所列单位是否存在利害关系。")
		case cookie == "":
			return procedure.Invalidf(committee.CodeLink,
				"当前浏览器未启用 Cookie，无法评分。请更换浏览器后重新打开链接。")
		}
		m.Declare(act, cookie)
		return nil
	})

	switch {
	case err != nil:
		return declarationPage(v, secret), err
	case tied:
		return expertPage{Show: "recused"}, nil
	}

	return expertPage{next: v.scoringPagePath()}, nil
}

// admitBrowser is admitExpert for the member in the URL, who must have declared no ties. It refuses any but
// the bound browser.
func (s *Service) admitBrowser(ctx context.Context, g *gin.Context) (expertVisit, error) {
	v, err := s.admitExpert(ctx, g.Param("id"), (*committee.Member).Declared)
	if err == nil && !matchesBrowser(g)(&v.member) {
		err = errOtherBrowser
	}
	return v, err
}

// recuseLater recuses a member who finds a tie to a bidder while reading the offers.
func (s *Service) recuseLater(ctx context.Context, g *gin.Context, form rest.Form) (expertPage, error) {
	v, err := s.admitBrowser(ctx, g)
	if err != nil {
		return expertPage{}, err
	}
	refused := s.changeAsExpert(ctx, g, v, matchesBrowser(g), func(m *committee.Member, act committee.Act) error {
		return m.Recuse(act, form.Line("tie"))
	})
	if refused == nil {
		return expertPage{Show: "recused"}, nil
	}
	page, err := s.scoringPage(ctx, v, nil, nil)
	return page, cmp.Or(err, refused)
}

func (s *Service) getScoringPage(ctx context.Context, g *gin.Context, _ rest.Form) (expertPage, error) {
	v, err := s.admitBrowser(ctx, g)
	if err != nil {
		return expertPage{}, err
	}
	page, err := s.scoringPage(ctx, v, nil, nil)
	page.Saved = g.Query("saved") != ""
	return page, err
}

// saveMarks stores a member's typed marks. If one is invalid or the case is suspended, it stores none and shows
// them with the errors.
func (s *Service) saveMarks(ctx context.Context, g *gin.Context, form rest.Form) (expertPage, error) {
	v, err := s.admitBrowser(ctx, g)
	if err != nil {
		return expertPage{}, err
	}

	typed := func(c committee.Cell) string { return form.Get(markFieldName(c)) }
	sheets, wrong := v.member.ReadMarks(typed)
	var refused error
	switch {
	case len(wrong) > 0:
		refused = procedure.Invalidf(committee.CodeMarks, "有 %d 处需修改，已在下方标出。本次填写的内容均未保存。",
			len(wrong))
	case v.task.Suspended != nil:
		refused = procedure.Conflictf(committee.CodeMarks, "本项目已暂停，恢复后方可评分。本次填写的内容尚未保存。")
	default:
		refused = s.changeAsExpert(ctx, g, v, matchesBrowser(g), func(m *committee.Member, act committee.Act) error {
			return m.Score(act, sheets)
		})
	}

	if refused == nil {
		return expertPage{next: v.scoringPagePath() + "?saved=1"}, nil
	}
	page, err := s.scoringPage(ctx, v, typed, wrong)
	return page, cmp.Or(err, refused)
}

// serveExpertFile runs sendExpertFile, which sends a member a file of an offer, with a timeout, and shows
// its error as a page.
func (s *Service) serveExpertFile(g *gin.Context) {
	ctx, cancel := context.WithTimeout(g.Request.Context(), rest.ExportTimeout)
	defer cancel()
	if err := s.sendExpertFile(ctx, g); err != nil {
		s.showExpert(g, expertPage{}, err)
	}
}

func (s *Service) sendExpertFile(ctx context.Context, g *gin.Context) error {
	v, err := s.admitBrowser(ctx, g)
	if err != nil {
		return err
	}

	offers, err := s.meetingOffers(ctx, v.meeting)
	if err != nil {
		return err
	}
	bidder, _ := strconv.Atoi(g.Param("bidder")) // a malformed number is 0, and positions count from 1
	file, _ := strconv.Atoi(g.Param("file"))
	var o RoundOffer
	if all := v.member.Link.Bidders; bidder >= 1 && bidder <= len(all) {
		o, _ = findOffer(offers, all[bidder-1].Name, all[bidder-1].Code)
	}

	if file < 1 || file > len(o.Files) {
		return procedure.Errorf(procedure.NotFound, "attachment.not_found", "未找到该文件，请返回上一页。")
	}
	f := o.Files[file-1]
	content, err := s.Bidding.File(ctx, o.round, o.Offer, f)
	if err != nil {
		return err
	}

	g.Header("Content-Disposition", rest.Disposition(f.Name))
	g.Header("Content-Security-Policy", "sandbox; default-src 'none'")
	g.Data(http.StatusOK, f.Type, content)
	return nil
}
