package workplace

import "golang.org/x/time/rate"

// Unpaced lifts an app's own rate limit, which runs on the machine's clock.
func Unpaced(app App) App {
	switch a := app.(type) {
	case *weCom:
		a.pace.SetLimit(rate.Inf)
	case *dingTalk:
		a.pace.SetLimit(rate.Inf)
	}
	return app
}
