package workplacetest

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/hex"
	"html"
	"html/template"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	//go:embed page.html
	pageText string
	//go:embed bridge.js
	bridge string

	page      = template.Must(template.New("").Parse(pageText))
	cardMarks = strings.NewReplacer(`<div class="normal">`, "", `</div><div class="gray">`, "\n", "</div>", "",
		"<br>", "\n")
	state = regexp.MustCompile(`^[A-Za-z0-9]{0,128}$`)
)

const holderCookie = "mock-holder"

// Phone returns the API together with a stand-in for the vendor's mobile app. The page /mock/ shows what everybody has
// received. Its links open the product through a proxy that does what the app does for a page: it names itself in the
// user agent and supplies authorisation codes.
func (s *Server) Phone(product *url.URL) http.Handler {
	mux := http.NewServeMux()
	for _, api := range []string{"/cgi-bin/", "/topapi/", "/v1.0/"} {
		mux.Handle(api, s)
	}
	mux.HandleFunc("GET /mock/{$}", s.showPage)
	mux.HandleFunc("POST /mock/faults", s.setFaults)
	mux.HandleFunc("POST /mock/member", s.setMember)
	mux.HandleFunc("GET /connect/oauth2/authorize", s.authorize)
	mux.HandleFunc("GET /mock/code", func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, s.Code(cmp.Or(r.FormValue("account"), holder(r))))
	})
	mux.HandleFunc("GET /mock/bridge.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = io.WriteString(w, strings.ReplaceAll(bridge, "VENDOR", s.vendor))
	})

	mux.HandleFunc("GET /mock/open", func(w http.ResponseWriter, r *http.Request) {
		http.SetCookie(w, &http.Cookie{
			Name:  holderCookie,
			Value: hex.EncodeToString([]byte(r.FormValue("account"))),
			Path:  "/",
		})
		to := strings.TrimSuffix(product.Path, "/") + "/"
		if link, err := url.Parse(r.FormValue("link")); err == nil && link.Path != "" {
			to = "/" + strings.TrimLeft(link.RequestURI(), `/\`)
		}
		http.Redirect(w, r, to, http.StatusSeeOther)
	})

	proxy := &httputil.ReverseProxy{
		Rewrite:        func(r *httputil.ProxyRequest) { forward(r, product) },
		ModifyResponse: embedBridge,
		FlushInterval:  -1,
	}

	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		if holder(r) == "" {
			http.Redirect(w, r, "/mock/", http.StatusSeeOther)
			return
		}
		proxy.ServeHTTP(w, r)
	})
	return mux
}

// holder returns whose phone the browser is.
func holder(r *http.Request) string {
	c, err := r.Cookie(holderCookie)
	if err != nil {
		return ""
	}
	account, _ := hex.DecodeString(c.Value)
	return string(account)
}

// jar is the prefix that keeps the cookies of each phone apart, and from those of the browser itself.
func jar(r *http.Request) string { return "phone" + hex.EncodeToString([]byte(holder(r))) + "-" }

const jarHeader = "X-Mock-Jar"

func forward(r *httputil.ProxyRequest, product *url.URL) {
	r.Out.URL.Scheme, r.Out.URL.Host = product.Scheme, product.Host
	r.Out.Header.Del("Accept-Encoding")
	r.Out.Header.Del("If-None-Match")
	r.Out.Header.Del("Cookie")
	r.Out.Header.Set(jarHeader, jar(r.In))
	for _, c := range r.In.Cookies() {
		if name, own := strings.CutPrefix(c.Name, jar(r.In)); own {
			r.Out.AddCookie(&http.Cookie{Name: name, Value: c.Value})
		}
	}
}

func embedBridge(r *http.Response) error {
	for i, c := range r.Header["Set-Cookie"] {
		r.Header["Set-Cookie"][i] = r.Request.Header.Get(jarHeader) + c
	}
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
		return nil
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	text = bytes.Replace(text, []byte("<head>"), []byte(`<head><script src="/mock/bridge.js"></script>`), 1)
	r.Body = io.NopCloser(bytes.NewReader(text))
	r.Header.Set("Content-Length", strconv.Itoa(len(text)))
	return err
}

// authorize is the page of 企业微信 that redirects back with a code.
func (s *Server) authorize(w http.ResponseWriter, r *http.Request) {
	back, err := url.Parse(r.FormValue("redirect_uri"))
	switch {
	case err != nil ||
		r.FormValue("appid") != CorpID ||
		r.FormValue("agentid") != strconv.Itoa(AgentID) ||
		r.FormValue("scope") != "snsapi_base" ||
		r.FormValue("response_type") != "code" ||
		!state.MatchString(r.FormValue("state")):
		http.Error(w, "参数错误", http.StatusBadRequest)
	case holder(r) == "":
		http.Error(w, "请在企业微信客户端打开链接（先在 /mock/ 选一个人）", http.StatusForbidden)
	default:
		back.RawQuery = url.Values{"code": {s.Code(holder(r))}, "state": {r.FormValue("state")}}.Encode()
		http.Redirect(w, r, back.String(), http.StatusFound)
	}
}

func (s *Server) setFaults(w http.ResponseWriter, r *http.Request) {
	on := func(name string) bool { return r.FormValue(name) != "" }
	s.With(func(st *State) {
		st.Faults = Faults{
			Untrusted: on("untrusted"),
			Exhausted: on("exhausted"),
			Down:      on("down"),
			Hang:      on("hang"),
			Lose:      on("lose"),
			Flooded:   on("flooded"),
		}
	})

	if on("tokens") {
		s.EndTokens()
	}
	http.Redirect(w, r, "/mock/", http.StatusSeeOther)
}

// setMember changes the state of a member, or adds one.
func (s *Server) setMember(w http.ResponseWriter, r *http.Request) {
	s.With(func(st *State) {
		i := slices.IndexFunc(st.Members, func(m Member) bool { return m.Account == r.FormValue("account") })
		if i < 0 {
			i = 0
			st.Members = slices.Insert(st.Members, 0, Member{
				Account:     r.FormValue("account"),
				Name:        r.FormValue("name"),
				Title:       r.FormValue("title"),
				Phone:       r.FormValue("phone"),
				Departments: strings.Split(r.FormValue("departments"), ";"),
			})
		}
		st.Members[i].Closed, st.Members[i].Hidden = r.FormValue("state") == "closed", r.FormValue("state") == "hidden"
	})
	http.Redirect(w, r, "/mock/", http.StatusSeeOther)
}

type inbox struct {
	Member
	Messages []Message
	Todos    []Todo
}

func (s *Server) showPage(w http.ResponseWriter, _ *http.Request) {
	st := s.Now()
	var people []inbox
	for _, m := range st.Members {
		p := inbox{
			Member: m,
			Todos:  slices.DeleteFunc(slices.Clone(st.Todos), func(t Todo) bool { return t.To != m.Account }),
		}
		for _, got := range slices.Backward(st.Messages) {
			if s.vendor == WeCom {
				got.Text = html.UnescapeString(cardMarks.Replace(got.Text))
			}
			if strings.EqualFold(got.To, m.Account) {
				p.Messages = append(p.Messages, got)
			}
		}
		people = append(people, p)
	}

	slices.SortStableFunc(people, func(a, b inbox) int { return min(len(b.Messages), 1) - min(len(a.Messages), 1) })
	_ = page.Execute(w, object{
		"DingTalk": s.vendor == DingTalk,
		"State":    st,
		"People":   people[:min(len(people), 200)],
		"Outsider": Outsider,
		"Linked":   Linked,
	})
}
