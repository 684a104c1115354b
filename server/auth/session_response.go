package auth

import (
	"net/http"

	"gongzhi/server/rest"
)

// sessionResponse is the response that the session manager writes to. The manager saves the session when the handler
// begins its answer, and lets the handler go on after a failure. The problem then replaces that answer, so that the
// response has one body.
type sessionResponse struct {
	http.ResponseWriter
	replaced bool
}

// answerSessionFailure responds with the problem of a session that could not be loaded or saved.
func (s *Service) answerSessionFailure(w http.ResponseWriter, r *http.Request, err error) {
	// they describe the handler's answer
	for _, name := range []string{"Content-Disposition", "Content-Length", "Location"} {
		w.Header().Del(name)
	}
	rest.Explain(r.Context(), s.Logger, err).Write(w)
	if response, ok := w.(*sessionResponse); ok {
		response.replaced = true
	}
}

func (w *sessionResponse) WriteHeader(code int) {
	if !w.replaced {
		w.ResponseWriter.WriteHeader(code)
	}
}

func (w *sessionResponse) Write(b []byte) (int, error) {
	if w.replaced {
		return len(b), nil
	}
	return w.ResponseWriter.Write(b)
}

// Unwrap returns the underlying ResponseWriter, which http.ResponseController needs.
func (w *sessionResponse) Unwrap() http.ResponseWriter { return w.ResponseWriter }
