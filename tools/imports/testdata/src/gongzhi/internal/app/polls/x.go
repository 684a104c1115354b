package polls

import "gongzhi/server/rest"

var route = rest.Get() // want `a route belongs in the folder server`

var page = rest.Page{} // want `a route belongs in the folder server`
