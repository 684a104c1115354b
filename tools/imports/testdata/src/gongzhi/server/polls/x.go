package polls

import "gongzhi/server/rest"

var Routes = []rest.Route{rest.Get()}
